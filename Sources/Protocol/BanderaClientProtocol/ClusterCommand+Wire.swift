internal import BanderaWire
internal import CServiceMessages
internal import Flags

extension ClusterCommand {
    /// Sets the command of a write request.
    func fill(_ message: inout Bandera__V1__WriteRequest, in arena: Arena) {
        switch self.kind {
        case .raiseFormat(let level, let epoch):
            message.command_case = BANDERA__V1__WRITE_REQUEST__COMMAND_RAISE_FORMAT
            message.raise_format = arena.message(bandera__v1__raise_format__init) {
                $0.level = level
                $0.epoch = epoch
            }
        case .notifications(let change): change.fill(&message, in: arena)
        case .signIn(let change):
            message.command_case = BANDERA__V1__WRITE_REQUEST__COMMAND_SIGN_IN
            message.sign_in = change.build(in: arena)
        case .correctTime:
            message.command_case = BANDERA__V1__WRITE_REQUEST__COMMAND_CORRECT_TIME
            message.correct_time = arena.message(bandera__v1__correct_time__init) { _ in }
        case .revokeCertificates(let certificates, let terms):
            message.command_case = BANDERA__V1__WRITE_REQUEST__COMMAND_REVOKE_CERTIFICATES
            message.revoke_certificates = arena.message(bandera__v1__revoke_certificates__init) {
                switch certificates {
                case .serial(let serial): $0.serial = arena.bytes(serial)
                case .holder(let holder): $0.holder = arena.bytes(holder)
                }
                $0.expires_at_ms = terms.expiresAt.milliseconds
                $0.own = terms.mayBeOwn ? 1 : 0
            }
        }
    }

    /// Reads the command of a write request, which is one of these.
    init(_ message: Bandera__V1__WriteRequest) throws(WireError) {
        switch message.command_case {
        case BANDERA__V1__WRITE_REQUEST__COMMAND_RAISE_FORMAT:
            let raise = try require(message.raise_format, "format").pointee
            self.init(.raiseFormat(to: raise.level, epoch: raise.epoch))
        case BANDERA__V1__WRITE_REQUEST__COMMAND_NOTIFICATION_SENDER:
            self.init(
                .notifications(.sender(try readMessage(message.notification_sender, "sender")))
            )
        case BANDERA__V1__WRITE_REQUEST__COMMAND_NOTIFICATION_PROGRESS:
            self.init(
                .notifications(
                    .progress(try readMessage(message.notification_progress, "progress"))
                )
            )
        case BANDERA__V1__WRITE_REQUEST__COMMAND_INCIDENT:
            self.init(.notifications(.incident(try readMessage(message.incident, "incident"))))
        case BANDERA__V1__WRITE_REQUEST__COMMAND_SIGN_IN:
            self.init(.signIn(try readMessage(message.sign_in, "sign-in")))
        case BANDERA__V1__WRITE_REQUEST__COMMAND_CORRECT_TIME:
            self = .correctTime
        case BANDERA__V1__WRITE_REQUEST__COMMAND_REVOKE_CERTIFICATES:
            let revoke = try require(message.revoke_certificates, "certificates").pointee
            let serial = try revoke.serial.identifier("serial")
            let terms = CertificateRevocationTerms(
                expiresAt: Timestamp(milliseconds: revoke.expires_at_ms),
                mayBeOwn: revoke.own != 0
            )
            self.init(
                .revokeCertificates(
                    serial.isEmpty
                        ? .holder(try revoke.holder.identifier("holder")) : .serial(serial),
                    terms
                )
            )
        default:
            throw WireError(code: .missing, message: "a command that is not the cluster's")
        }
    }
}
