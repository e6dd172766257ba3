// The types of Flags that applications name: `import BanderaClient` is enough for them. The rest, such as
// `Flag` and `Environment`, stays behind `import Flags`, because other packages have the same names.
@_exported public import struct BanderaValues.EnvironmentID
@_exported public import struct BanderaValues.FlagKey
@_exported public import struct BanderaValues.Revision
@_exported public import struct BanderaValues.Timestamp
@_exported public import enum BanderaValues.Value
@_exported public import struct Flags.Evaluation
@_exported public import struct Flags.EvaluationContext
@_exported public import enum Flags.EvaluationErrorCode
@_exported public import enum Flags.EvaluationReason
@_exported public import struct Flags.Resolution
