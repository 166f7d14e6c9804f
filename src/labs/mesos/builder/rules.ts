import { MAX_MISSED_AGENT_REPORTS } from '../../../protocols/mesos/master/agents.ts'
import type { MesosMessage } from '../../../protocols/mesos/messages.ts'
import { isMesosBackgroundMessage } from '../../../protocols/mesos/protocol.ts'
import type { MesosAction, MesosConfig } from '../../../protocols/mesos/scenario/config.ts'
import type { MesosNodeState } from '../../../protocols/mesos/state.ts'
import { type BuilderRules, TIMEOUT_PLAYBACK_s } from '../../../scene/builder/builderRules.ts'
import { isRoutineMesosMessage } from '../model/mainMoves.ts'
import { describeMesosActivity } from './activity.ts'
import { describeMesosChange } from './change.ts'
import { nameMesosGesture } from './gestureNames.ts'

export const mesosBuilderRules: BuilderRules<MesosNodeState, MesosConfig, MesosAction> = {
  findRate: ({ config }) => ((MAX_MISSED_AGENT_REPORTS + 1) * config.report_interval_s) / TIMEOUT_PLAYBACK_s,
  isFollowed(record) {
    const message = record.message as MesosMessage
    return isRoutineMesosMessage(message) || isMesosBackgroundMessage(message) ? false : undefined
  },
  nameGesture: nameMesosGesture,
  describeActivity: describeMesosActivity,
  describeChange: describeMesosChange,
}
