import type { MapReduceAction, MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { type BuilderRules, TIMEOUT_PLAYBACK_s } from '../../../scene/builder/builderRules.ts'
import { countChecksUntilDead } from '../beliefs/datanodeTimeout.ts'
import { describeHdfsActivity } from './describeHdfsActivity.ts'
import { describeHdfsChange } from './describeHdfsChange.ts'
import { nameHdfsGesture } from './nameHdfsGesture.ts'

export const hdfsBuilderRules: BuilderRules<MapReduceState, MapReduceConfig, MapReduceAction> = {
  findRate: ({ config }) => (countChecksUntilDead(config) * config.heartbeat_s) / TIMEOUT_PLAYBACK_s,
  isFollowed(record) {
    const message = record.message as MapReduceMessage
    // A regular heartbeat is only a dot, even if it is lost or has consequences.
    return message.kind === 'heartbeat' && !message.isBack ? false : undefined
  },
  nameGesture: nameHdfsGesture,
  describeActivity: describeHdfsActivity,
  describeChange: describeHdfsChange,
}
