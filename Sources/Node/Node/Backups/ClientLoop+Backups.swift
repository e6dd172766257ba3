internal import BanderaClientProtocol
internal import BanderaWire
internal import FlagStore
internal import Logging
internal import NIOPosix
internal import Service

/// Serves the downloads of backups.
extension ClientLoop {
    func startBackup(for call: any ServiceCall, _ caller: Caller) throws(Status) {
        let id = try self.surroundings.downloads.start(atLeast: self.store.applied)
        self.surroundings.logger.notice("backup requested", metadata: ["actor": "\(caller.actor)"])
        call.answer(
            StartBackupResponse(
                id: id,
                cluster: self.surroundings.cluster,
                version: ProductVersion.text,
                startedAt: self.now
            )
        )
    }

    func readBackup(_ request: ReadBackupRequest, for call: any ServiceCall) {
        let downloads = self.surroundings.downloads
        let answer = self.awaitAnswer(
            to: call,
            about: "",
            among: downloads.reads,
            otherwise: .tooManyBackups
        ) { call.answer($0) }
        guard let answer else { return }
        let (packer, bytesMax) = (call.packer, call.answerBytesMax)
        NIOThreadPool.singleton.submit { _ in
            answer.fulfil { () throws(Status) in
                packer.pack(try downloads.read(request, answerBytesMax: bytesMax))
            }
        }
    }
}
