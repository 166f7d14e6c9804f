import { useState } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { AgentState, FrameworkState, MesosMasterState } from '../../../protocols/mesos/state.ts'
import type { MesosWorld } from '../../../protocols/mesos/world.ts'
import { type DisplayedStepDetails, findFieldChangeInCurrentStep } from '../../../scene/frameFocus.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { usePermissions } from '../../../ui/page/usePermissions.ts'
import { InspectorField } from '../../../ui/panes/NodeInspector.tsx'
import { ValueDiff } from '../../../ui/panes/ValueDiff.tsx'
import type { FrameworkStylesByName } from '../model/frameworkStyle.ts'
import {
  describeAgentExecutors,
  describeRunningTasks,
  formatFrameworkTaskCounts,
  summarizeFrameworkRanking,
} from '../text.ts'
import { FrameworkRankingTable, type FrameworkRankingTableProps } from './FrameworkRankingTable.tsx'
import { FrameworkSettingsControls } from './FrameworkSettingsControls.tsx'
import styles from './nodeFields.module.css'

interface NodeFieldsProps<State> {
  name: Address
  state: State
  focus: DisplayedStepDetails
}

/** The inspector fields for an agent's executors and running tasks. */
export function MesosAgentFields({ name, state, focus, world }: NodeFieldsProps<AgentState> & { world: MesosWorld }) {
  const executors = describeAgentExecutors(state, world)
  return (
    <>
      <InspectorField title="executors" name="executors">
        <span className={styles.executors} title={executors}>
          {executors}
        </span>
      </InspectorField>
      <InspectorField title={isNodeUp(world, name) ? 'running' : 'lost in the crash'} name="tasks">
        <TaskSummary
          name={name}
          tasks={state.tasks}
          focus={focus}
          format={(tasks) => describeRunningTasks(tasks, world)}
        />
      </InspectorField>
    </>
  )
}

const POLICIES = {
  greedy: 'uses any offer that fits',
  delay: 'waits for data locality',
  manual: 'you answer the offers',
} as const

/** The inspector fields for a framework's tasks and its scheduling policy. */
export function MesosFrameworkFields({ name, state, focus }: NodeFieldsProps<FrameworkState>) {
  return (
    <>
      <InspectorField title="tasks" name="tasks">
        <TaskSummary name={name} tasks={state.tasks} focus={focus} format={formatFrameworkTaskCounts} />
      </InspectorField>
      <InspectorField title="policy" name="policy">
        <Text>{state.suppressed ? 'offers suppressed' : POLICIES[state.policy]}</Text>
      </InspectorField>
      {usePermissions().canEdit && <FrameworkSettingsControls name={String(name)} />}
    </>
  )
}

interface MesosMasterFieldsProps {
  state: MesosMasterState
  identities: FrameworkStylesByName
}

/** The inspector field for the master's offer log, which explains why each offer went to its framework. */
export function MesosMasterFields({ state, identities }: MesosMasterFieldsProps) {
  const [open, setOpen] = useState(false)
  const shared = { allocator: state.allocator, identities }
  const [last, ...earlier] = state.ledger.toReversed()
  return (
    <>
      <InspectorField title="last offer" name="ledger">
        <Text>{last === undefined ? 'none' : summarizeFrameworkRanking(last, state.allocator)}</Text>
        {last && (
          <button
            type="button"
            className={styles.earlier}
            aria-expanded={open}
            aria-label={`Show why ${last.picked} received the offer, and earlier offers`}
            onClick={() => setOpen(!open)}
          >
            {open ? 'Hide' : 'Details'}
          </button>
        )}
      </InspectorField>
      {open && last && (
        <dd ref={scrollIntoView} className={styles.ledger}>
          <FrameworkRankingTable decision={last} {...shared} />
          {earlier.length > 0 && <span>Earlier offers, newest first:</span>}
          <ol className={styles.ledger} aria-label="Earlier offers, newest first">
            {earlier.map((decision) => (
              <EarlierOffer key={decision.offer} decision={decision} {...shared} />
            ))}
          </ol>
        </dd>
      )}
    </>
  )
}

/** Scrolls the sidebar to show as much as possible of the section that has just opened. */
const scrollIntoView = (opened: HTMLElement | null) => opened?.scrollIntoView({ block: 'nearest' })

/** A one-line summary of an earlier offer. A click shows the ranking at the time of that offer. */
function EarlierOffer(offer: FrameworkRankingTableProps) {
  const [open, setOpen] = useState(false)
  return (
    <li>
      <button type="button" className={styles.earlier} aria-expanded={open} onClick={() => setOpen(!open)}>
        {summarizeFrameworkRanking(offer.decision, offer.allocator)}
      </button>
      {open && <FrameworkRankingTable {...offer} />}
    </li>
  )
}

/** If a step changes a task summary, the old and the new summary are each cut to this many characters. */
const MAX_DIFF_LENGTH = 17

interface TaskSummaryProps<Tasks> extends Omit<NodeFieldsProps<unknown>, 'state'> {
  tasks: Tasks
  format(tasks: Tasks): string
}

/** Summarizes a node's tasks, together with the old summary if the step changed it. */
function TaskSummary<Tasks>({ name, tasks, focus, format }: TaskSummaryProps<Tasks>) {
  const change = findFieldChangeInCurrentStep(focus, name, 'tasks')
  const before = format((change?.before ?? tasks) as Tasks)
  const after = format((change?.after ?? tasks) as Tasks)
  if (before === after) return <Text>{after}</Text>
  return (
    <span className={styles.text} title={after}>
      <ValueDiff before={truncateLabel(before, MAX_DIFF_LENGTH)} after={truncateLabel(after, MAX_DIFF_LENGTH)} />
    </span>
  )
}

function Text({ children }: { children: string }) {
  return (
    <span className={styles.text} title={children}>
      {children}
    </span>
  )
}
