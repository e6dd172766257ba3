// The messages of SDKs are a part of the client protocol.
@_exported public import BanderaSDKProtocol
