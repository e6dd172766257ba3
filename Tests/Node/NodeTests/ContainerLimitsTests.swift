import Node
import Testing

@Suite struct ContainerLimitsTests {
    private static let unified = "30 25 0:26 / /sys/fs/cgroup rw shared:4 - cgroup2 cgroup2 rw\n"

    @Test func theLowestLimitsOfAGroupAndItsParentsCount() {
        let files = [
            "/proc/self/cgroup": "0::/pod/node\n",
            "/proc/self/mountinfo": Self.unified,
            "/sys/fs/cgroup/pod/memory.max": "268435456\n",
            "/sys/fs/cgroup/pod/cpu.max": "800000 100000\n",
            "/sys/fs/cgroup/pod/node/memory.max": "max\n",
            "/sys/fs/cgroup/pod/node/cpu.max": "650000 100000\n",
        ]
        let limits = ContainerLimits { files[$0] }
        #expect(limits.memoryBytes == 256 << 20 && limits.millicores == 6_500)
        #expect(limits.cacheBytes == 8 << 20 && limits.clientThreads == 3)
    }

    @Test func aContainerOfVersion1SeesItsGroupAsTheRoot() {
        let files = [
            "/proc/self/cgroup": "4:memory:/docker/a\n2:cpu,cpuacct:/docker/a\n",
            "/proc/self/mountinfo": """
            37 36 0:33 /docker/a /sys/fs/cgroup/cpu,cpuacct ro - cgroup cgroup rw,cpu,cpuacct
            40 36 0:36 /docker/a /sys/fs/cgroup/memory ro - cgroup cgroup rw,memory
            """,
            "/sys/fs/cgroup/memory/memory.limit_in_bytes": "33554432\n",
            "/sys/fs/cgroup/cpu,cpuacct/cpu.cfs_quota_us": "50000\n",
            "/sys/fs/cgroup/cpu,cpuacct/cpu.cfs_period_us": "100000\n",
        ]
        let limits = ContainerLimits { files[$0] }
        #expect(limits.memoryBytes == 32 << 20 && limits.millicores == 500)
        #expect(limits.cacheBytes == 2 << 20 && limits.clientThreads == 1)
    }

    @Test(arguments: [("max", "max 100000"), ("9223372036854771712", "-1 100000"), ("", "1 0")])
    func withoutLimitsTheDefaultsApply(memory: String, quota: String) {
        let files = [
            "/proc/self/cgroup": "0::/\n", "/proc/self/mountinfo": Self.unified,
            "/sys/fs/cgroup/memory.max": memory, "/sys/fs/cgroup/cpu.max": quota,
        ]
        let limits = ContainerLimits { files[$0] }
        #expect(limits.memoryBytes == nil && limits.millicores == nil)
        #expect(limits.cacheBytes == 64 << 20 && limits.clientThreads == 1)
    }
}
