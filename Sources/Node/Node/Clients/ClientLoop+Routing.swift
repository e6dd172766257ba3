internal import BanderaClientProtocol
internal import BanderaWire
internal import Flags
internal import PeerProtocol
internal import Replica
internal import Service

/// Evaluations that a node of another region is to make.
extension ClientLoop {
    /// The past is the same everywhere, so that it is always read here.
    func isElsewhere(_ request: EvaluateRequest) -> Bool {
        !request.region.isEmpty && request.asOf == .zero && !request.isPast(in: self.store)
            && !self.region(of: request).isSameRegion(as: self.services.local.region)
    }

    private func region(of request: EvaluateRequest) -> String {
        self.services.configuration.regionMap.region(serving: request.region)
    }

    /// Has a node of the region evaluate; this one does when none answers in time.
    func route(_ request: EvaluateRequest, _ call: any ServiceCall) {
        guard !request.isLinearizable else {
            // The revision is found out here, so that whoever evaluates only has to have it.
            self.whenCurrent(for: call) { revision in
                var fresh = request
                fresh.atLeast = max(request.atLeast, revision)
                fresh.isLinearizable = false
                self.route(fresh, call)
            }
            return
        }
        // Half of what is left, so that the evaluation can still be made here in time.
        let timeout = min(
            max(0, call.millisecondsRemaining / 2),
            Int64(NodeLimits.routeTimeoutMillisecondsMax)
        )
        let completion = PendingCall.Completion.reply { result in
            switch result {
            case .routed(let body):
                // The other node says in its answer whether that is stale.
                call.isStale = false
                call.answer(evaluation: body)
            case .routeUnavailable: self.answerHere(request, call)
            default: call.fail(result.failure)
            }
        }
        call.userState = self.ask(.routedEvaluation, for: call, completion) { id in
            .route(
                RoutedCall(
                    call: id,
                    region: self.region(of: request),
                    body: request.encode(),
                    timeoutMilliseconds: UInt32(timeout)
                )
            )
        }
    }

    /// Evaluates here what no node of the region has answered.
    private func answerHere(_ request: EvaluateRequest, _ call: any ServiceCall) {
        do throws(Status) {
            self.evaluate(request, in: self, for: call, by: try self.caller(of: call))
        } catch {
            call.refuse(error)
        }
    }
}
