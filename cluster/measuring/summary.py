"""The comparisons that Measurements.md and the chart show, whatever their outcome."""

from dataclasses import dataclass

from results import Result

TIE = 1.05


@dataclass
class Comparison:
    label: str
    rival: str
    own: Result
    other: Result
    ratio: Result
    # Empty for a rate, of which more is better.
    unit: str = ""

    @property
    def advantage(self) -> list[float]:
        """The lower quartile, the median and the upper quartile. Above 1, Bandera is better."""
        ratios = [self.ratio.value, *(self.ratio.spread or [self.ratio.value] * 2)]
        return sorted(1 / ratio if self.unit else ratio for ratio in ratios)

    @property
    def verdict(self) -> str:
        lower, median, upper = self.advantage
        return "tie" if lower <= 1 <= upper or 1 / TIE <= median <= TIE else "ahead" if median > 1 else "behind"

    def row(self) -> str:
        figures = f"{self.own:{self.unit}} | {self.rival}: {self.other:{self.unit}}"
        return f"| {self.label} | {figures} | {self.ratio.value:.2f} | {self.verdict} |"


def comparisons(run: Result) -> list[Comparison]:
    def beside(label: str, rival: str, result: Result, field: str, ratio: str = "", unit: str = "") -> Comparison:
        key = rival.lower().split()[-1]
        return Comparison(label, rival, result.bandera[field], result[key][field], result[f"over_{key}"][ratio or field], unit)

    rate, doors, start, read = "per_second_and_core", run.grpc.evaluations, run.commands.start, run.commands.read
    own, other, ratio = (run.writes[side].writes_per_second for side in ("values", "etcd", "values_over_etcd"))
    fanout = f"Push to {run.pushes.parameters.subscribers} subscribers, until the last has it"
    dropped = run.http.new_users.dropped_percent
    kept = f"{dropped:%} of events dropped" if dropped.value else "events kept"
    return [
        beside(f"Durable rollout changes per second, {run.writes.clients} clients", "etcd", run.writes, "writes_per_second"),
        Comparison("The same for changes of a value", "etcd", own, other, ratio),
        beside("Latency of a rollout change, one client", "etcd", run.writer, "p50_ms", "p50", "ms"),
        beside(fanout, "Redis", run.pushes, "last_subscriber_ms_median", "last_subscriber", "ms"),
        beside("CPU time per push", "Redis", run.pushes, "cpu_us_per_delivery", "cpu_per_delivery", "µs"),
        beside("CPU time per push", "C floor", run.pushes, "cpu_us_per_delivery", "cpu_per_delivery", "µs"),
        beside("Memory per subscriber", "Redis", run.pushes, "bytes_per_subscriber", "memory_per_subscriber", "kB"),
        beside("OFREP requests per second and core, one flag, without TLS", "nginx", run.http.single, rate),
        beside(f"The same with new users, {kept}", "nginx", run.http.new_users, rate),
        beside(f"The same for {run.http.flags} flags and known users", "nginx", run.http.bulk, rate),
        Comparison(
            "gRPC calls per second and core, with TLS",
            "binary protocol",
            doors.grpc[rate],
            doors.binary[rate],
            doors.grpc_over_binary[rate],
        ),
        Comparison("Start of the command line", "etcdctl", start.bandera_ms, start.etcdctl_ms, start.over_etcdctl, "ms"),
        Comparison("A read with the command line", "etcdctl", read.bandera_ms, read.etcdctl_ms, read.over_etcdctl, "ms"),
    ]


def table(rows: list[Comparison]) -> str:
    return "\n".join(
        ["| measure | Bandera | compared with | ratio | result |", "|---|---|---|---|---|", *map(Comparison.row, rows)]
    )
