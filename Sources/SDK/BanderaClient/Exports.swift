// The types of Flags that applications name: `import BanderaClient` is enough for them. The rest, such as
// `Flag` and `Environment`, stays behind `import Flags`, because other packages have the same names.
@_exported public import struct Flags.EnvironmentID
@_exported public import struct Flags.Evaluation
@_exported public import struct Flags.EvaluationContext
@_exported public import enum Flags.EvaluationErrorCode
@_exported public import enum Flags.EvaluationReason
@_exported public import struct Flags.FlagKey
@_exported public import struct Flags.Resolution
@_exported public import struct Flags.Revision
@_exported public import struct Flags.Timestamp
@_exported public import enum Flags.Value
