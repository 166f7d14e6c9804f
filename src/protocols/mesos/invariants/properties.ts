import {
  createPropertySuite,
  createVerdictFromViolations,
  nothingToCheckVerdict,
  type Property,
  type PropertyVerdict,
} from '../../../engine/checker/property.ts'
import type { MesosNodeState } from '../state.ts'
import { findMesosViolations, type MesosViolations } from './violations.ts'
import { MesosViolationTracker } from './violationTracker.ts'

const agentVerdict = ({ hasAgents }: MesosViolations, ...violators: ReadonlySet<string>[]): PropertyVerdict =>
  hasAgents
    ? createVerdictFromViolations(violators.flatMap((names) => [...names]))
    : nothingToCheckVerdict('no agents yet')

/** The invariants of a Mesos cluster. */
const properties: readonly (Property & { readonly check: (found: MesosViolations) => PropertyVerdict })[] = [
  {
    name: 'NoAgentOverCapacity',
    label: 'No agent exceeds its capacity',
    violationLabel: 'An agent exceeds its capacity',
    meaning:
      'The tasks on an agent never use more than the agent’s capacity. In the master’s records, the allocated, offered and free resources add up to that capacity (Mesos paper, NSDI 2011, section 3.1).',
    kind: 'always',
    check: (found) => agentVerdict(found, found.overloaded, found.unbalanced),
  },
  {
    name: 'OneOfferAtATime',
    label: 'No resource is offered twice',
    violationLabel: 'A resource is offered twice',
    meaning: 'A resource that is allocated or offered to one framework is never offered to another at the same time.',
    kind: 'always',
    check: (found) => agentVerdict(found, found.offeredTwice),
  },
  {
    name: 'BooksAgree',
    label: 'Master’s state matches agents',
    meaning:
      'The tasks that the master has recorded for its active agents are exactly the tasks that these agents are running (Mesos paper, NSDI 2011, section 3.2).',
    kind: 'eventually',
    check: (found) => agentVerdict(found, found.outOfSync),
  },
  {
    name: 'EveryTaskRuns',
    label: 'Every task has started',
    meaning: 'Every task of a live framework has been launched, so no task is still waiting for resources.',
    kind: 'eventually',
    check: ({ hasTasks, waiting }) =>
      hasTasks ? createVerdictFromViolations([...waiting]) : nothingToCheckVerdict('no tasks yet'),
  },
]

/** Removes the list of violating nodes from a verdict. The list is computed again when the verdict is displayed. */
function withoutViolators(verdict: PropertyVerdict): PropertyVerdict {
  return verdict.where === undefined ? verdict : VIOLATED
}

const VIOLATED: PropertyVerdict = { holds: false }

export const mesosProperties = createPropertySuite<MesosNodeState, MesosViolations>(
  findMesosViolations,
  properties,
  (world) => {
    const cluster = new MesosViolationTracker(world)
    return {
      sent: () => {},
      ended: () => {},
      verdicts() {
        cluster.update()
        return properties.map(({ check }) => withoutViolators(check(cluster.found)))
      },
    }
  },
)
