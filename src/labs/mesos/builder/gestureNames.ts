import { namesOfItems } from '../../../engine/text/collections.ts'
import { formatMesosMaster } from '../../../narration/mesos/phrases.ts'
import { formatMesosTask, formatMesosTasks } from '../../../narration/mesos/taskLabels.ts'
import { mesosLeaderOf } from '../../../protocols/mesos/leader.ts'
import type { MesosAction } from '../../../protocols/mesos/scenario/config.ts'
import { toMesosTaskSpecs } from '../../../protocols/mesos/scenario/specs.ts'
import { frameworkStateOf } from '../../../protocols/mesos/world.ts'
import type { MesosFrame } from '../typedRun.ts'

/** Completes "You …". Returns undefined for the faults of the network, which all labs name alike. */
export function nameMesosGesture([action, ...others]: readonly MesosAction[], before: MesosFrame): string | undefined {
  switch (action?.do) {
    case 'crash':
    case 'recover': {
      const role = before.state(action.node)?.role
      const node = role === 'master' ? formatMesosMaster(action.node) : `${role} ${action.node}`
      return others.length > 0 ? undefined : `${action.do === 'crash' ? 'crashed' : 'recovered'} ${node}`
    }
    case 'failMaster':
      return `crashed ${formatMesosMaster(mesosLeaderOf(before))}`
    case 'addAgent':
      return `added agent ${action.agent.name}`
    case 'addFramework':
      return `added framework ${action.framework.name}`
    case 'removeAgent':
      return `removed agent ${action.agent}`
    case 'removeFramework':
      return `removed framework ${action.framework}`
    case 'submit': {
      const earlier = Object.keys(frameworkStateOf(before, action.framework).tasks).length
      const names = namesOfItems(toMesosTaskSpecs([action.task], earlier))
      return `added ${formatMesosTasks(before, action.framework, names)} to ${action.framework}`
    }
    case 'accept': {
      const [launch, ...more] = action.launches
      if (launch === undefined) return `declined the offer to ${action.framework}`
      return more.length > 0
        ? `placed ${action.launches.length} tasks of ${action.framework}`
        : `placed ${formatMesosTask(before, action.framework, launch.task)} on ${launch.agent}`
    }
    case 'decline':
      return `declined the offer to ${action.framework}`
    case 'finish':
      return `finished ${formatMesosTask(before, action.framework, action.task)}`
    case 'allocate':
      return 'started an allocation round'
    case 'revive':
      return `requested offers for ${action.framework}`
    case 'suppress':
      return `suppressed the offers to ${action.framework}`
    case 'configure':
      return `changed how ${action.framework} answers offers`
    case 'setWeight':
      return `set the weight of role ${action.role} to ${action.weight}`
    case 'setQuota':
      return `set a quota for role ${action.role}`
    default:
      return undefined
  }
}
