internal import Glibc

/// A system library that is loaded at its first use, instead of being linked.
///
/// These depend on over 25 others, such as Kerberos and LDAP, which would slow the start of every command.
/// `cluster/package` reads the file names from here.
package enum LazyLibrary: String, CaseIterable {
    case curl = "libcurl.so.4"
    case postgres = "libpq.so.5"

    /// Makes its functions visible to `dlsym`; if it is missing, ends the process as the dynamic loader does.
    package func load() {
        guard dlopen(self.rawValue, RTLD_LAZY | RTLD_GLOBAL) == nil else { return }
        let line = "bandera: error while loading shared libraries: \(String(cString: dlerror()))\n"
        _ = write(STDERR_FILENO, line, line.utf8.count)
        _exit(127)
    }
}
