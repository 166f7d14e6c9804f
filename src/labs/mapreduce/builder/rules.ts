import type { Frame } from '../../../engine/record/frame.ts'
import { isAction } from '../../../engine/run/commonActions.ts'
import type { MapReduceAction, MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import { toleratedMissedHeartbeats } from '../../../protocols/mapreduce/settings.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { type BuilderRules, TIMEOUT_PLAYBACK_s } from '../../../scene/builder/builderRules.ts'
import { describeActivityOfJob } from './describeActivity.ts'
import { describeChangeOfJob } from './describeChange.ts'

function nameGesture(actions: readonly MapReduceAction[], before: Frame<MapReduceState>): string | undefined {
  const [action] = actions
  const nameNode = (node: unknown) =>
    `${before.state(String(node))?.role === 'worker' ? 'worker' : 'the'} ${String(node)}`
  if (action && isAction(action, 'crash', 'recover'))
    return `${action.do === 'crash' ? 'crashed' : 'recovered'} ${formatTruncatedList(actions.map(({ node }) => nameNode(node)))}`
  switch (action?.do) {
    case 'addWorker':
      return action.node === undefined ? 'added a worker' : `added worker ${action.node}`
    case 'slow':
      if (action.factor === 1) return `set worker ${action.node} to normal speed`
      return `${action.factor > 1 ? 'slowed down' : 'sped up'} worker ${action.node}`
    case 'read':
      return `started a read of ${action.file}`
    case 'submit':
      return 'submitted the job'
    case 'resubmit':
      return 'submitted the job again'
    default:
      return undefined
  }
}

export const jobBuilderRules: BuilderRules<MapReduceState, MapReduceConfig, MapReduceAction> = {
  findRate: ({ config }) => (toleratedMissedHeartbeats(config) * config.heartbeat_s) / TIMEOUT_PLAYBACK_s,
  isFollowed: ({ message }) => ['assignMap', 'assignReduce'].includes((message as MapReduceMessage).kind),
  nameGesture,
  describeActivity: describeActivityOfJob,
  describeChange: describeChangeOfJob,
}
