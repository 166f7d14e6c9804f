import type { RaftClientFact } from '../../protocols/raft/facts.ts'
import { formatRaftRequestAsCall } from '../../protocols/raft/labels.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { changedValueInSentence, messageInSentence, nodeInSentence, say, wrongValueInSentence } from '../sentence.ts'

export const raftClientSentences: SentencesByFactKind<RaftClientFact, string> = {
  requestQueued: ({ asked, awaitedSeq }, self) => ({
    says: say`Client ${nodeInSentence(self)} queues ${formatRaftRequestAsCall(asked)}, because it is still waiting for the reply to request ${awaitedSeq}`,
  }),
  requestStarted: ({ seq }, self) => ({
    line: 'client.send',
    value: String(seq),
    says: say`Client ${nodeInSentence(self)} starts a new request`,
  }),
  requestSent: ({ asked, server, seq, isRetry }) => ({
    sends: say`${isRetry ? 'resends' : 'sends'} ${messageInSentence(formatRaftRequestAsCall(asked))} to server ${nodeInSentence(server)} with sequence number ${seq}`,
  }),
  requestTimedOut: ({ after_ms }, self) => ({
    line: 'client.retry',
    says: say`Client ${nodeInSentence(self)} times out after ${after_ms} ms without a result`,
  }),
  requestAbandoned: ({ asked }) => ({
    sends: say`${wrongValueInSentence('gives up')} and cannot know whether ${formatRaftRequestAsCall(asked)} took effect`,
  }),
  redirectReceived: ({ from, leaderId }, self) => ({
    line: 'client.redirect',
    says:
      leaderId === null
        ? say`Client ${nodeInSentence(self)} waits and will retry, because server ${nodeInSentence(from)} knows of no leader`
        : say`Client ${nodeInSentence(self)} is redirected to server ${nodeInSentence(leaderId)}`,
  }),
  replyReceived({ from, asked, value }, self) {
    const outcome = asked.do === 'get' ? `returned ${value ?? 'NIL'}` : 'succeeded'
    return {
      line: 'client.done',
      says: say`Client ${nodeInSentence(self)} receives the reply from server ${nodeInSentence(from)}: ${changedValueInSentence(`${formatRaftRequestAsCall(asked)} ${outcome}`)}`,
    }
  },
  replyIgnored: (_, self) => ({
    says: say`Client ${nodeInSentence(self)} ignores this reply, because it is no longer waiting for the result of that request`,
  }),
  retryTimerSwitched: ({ isHeld }, self) => ({
    says: say`Client ${nodeInSentence(self)} ${isHeld ? 'stops' : 'restarts'} its retry timer`,
  }),
}
