import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { formatCountWithSeparators, formatWithSeparators } from '../../../engine/text/plural.ts'
import { printedOutputOf, recordedRunOf } from '../../../protocols/spark/python/recording.ts'
import {
  formatSparkWarning,
  printedSparkOutput,
  SPARK_DRIVER_ADDRESS,
  type SparkDriverState,
  type SparkExecutorState,
  type SparkNodeState,
  sparkDriverOf,
} from '../../../protocols/spark/state.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { useView } from '../../../store/view.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { InspectorField, NodeInspector } from '../../../ui/panes/NodeInspector.tsx'
import { buildSparkNodeMenu } from '../controls/sparkNodeMenu.ts'
import { findRddActionsWithLaunchedTasks } from '../model/lineageModel.ts'
import { describeSparkNodeActivity, listCachedPartitions } from '../model/nodeText.ts'
import { formatRecordForFigure } from '../model/recordText.ts'
import { useSparkRun } from '../typedRun.ts'
import { OutputFiles } from './OutputFiles.tsx'
import { PrintedOutput } from './PrintedOutput.tsx'
import styles from './panes.module.css'

const MAX_LISTED_ITEMS = 6
const MAX_RECORD_CHARACTERS = 40
const MAX_RESULT_CHARACTERS = 400

/**
 * Shows the state of the selected node, or else of the current step's node. Below it are the results of the program's
 * actions.
 */
export function SparkStatePane() {
  const { frame, scenario } = useSparkRun() ?? {}
  const selected = useSelectedNode() ?? SPARK_DRIVER_ADDRESS
  const isChosen = useView((view) => view.selected === selected)
  if (frame === undefined) return null
  // When the driver receives a message, show the executor that sent it, because its state is more informative.
  const node = selected === SPARK_DRIVER_ADDRESS && !isChosen ? (frame.last?.from ?? selected) : selected
  const state = frame.state(node)
  const driver = sparkDriverOf(frame)
  const recording = scenario?.config.recording
  const writtenFiles = recording && recordedRunOf(recording).writtenFiles
  // Python has already run, so the user need not step through the replay to see the result.
  // From the first action's result on, the output follows the steps.
  const showsWholeRun = recording !== undefined && driver.results.length === 0
  const output = showsWholeRun ? printedOutputOf(recording) : printedSparkOutput(driver)
  const warnings = showsWholeRun ? recordedRunOf(recording).warnings : (driver.warnings ?? [])

  return (
    <div className={styles.state}>
      {output !== '' && (
        <section className={styles.section}>
          <h2>{showsWholeRun ? 'Printed output of the whole run' : 'Printed output'}</h2>
          <PrintedOutput text={output} />
        </section>
      )}
      {writtenFiles && (
        <section className={styles.section}>
          <h2>Output files of the whole run</h2>
          <OutputFiles {...writtenFiles} />
        </section>
      )}
      {warnings.length > 0 && (
        <section className={styles.section} data-program-warnings>
          <h2>Warnings</h2>
          {warnings.map((warning, i) => (
            <p key={i}>{formatSparkWarning(warning, scenario?.config.program ?? '')}</p>
          ))}
        </section>
      )}
      <NodeInspector
        address={node}
        title={node === SPARK_DRIVER_ADDRESS ? 'Driver' : 'Executor'}
        statusText={describeSparkNodeActivity(frame, node)}
        actions={isChosen ? buildSparkNodeMenu(frame, node) : []}
      >
        {state?.role === 'executor' ? (
          <ExecutorFields frame={frame} node={node} executor={state} />
        ) : (
          <DriverFields {...driver} />
        )}
      </NodeInspector>
      <ActionResults driver={driver} />
    </div>
  )
}

interface ListFieldProps {
  readonly title: string
  readonly name: string
  readonly items: readonly { readonly text: string; readonly isNew?: boolean }[]
  readonly total?: number
}

function ListField({ items, total = items.length, ...field }: ListFieldProps) {
  const shown = items.slice(-MAX_LISTED_ITEMS)
  return (
    <InspectorField {...field} wraps>
      {shown.map(({ text, isNew }, i) => (
        <span key={i} className={`${styles.data} ${isNew ? styles.added : ''}`} translate="no">
          {isNew ? `+ ${text}` : text}
        </span>
      ))}
      {total === 0 && <span className={styles.muted}>none</span>}
      {total > shown.length && (
        <span className={styles.muted}>and {formatWithSeparators(total - shown.length)} more</span>
      )}
    </InspectorField>
  )
}

function DriverFields({ stages }: SparkDriverState) {
  const listStages = (wanted: string) =>
    stages.filter(({ status }) => status === wanted).map(({ id }) => ({ text: `stage ${id}` }))
  return (
    <>
      <ListField title="Running" name="stages" items={listStages('running')} />
      <InspectorField title="Waiting" name="stages">
        {formatCountWithSeparators(listStages('waiting').length, 'stage')}
      </InspectorField>
    </>
  )
}

function ExecutorFields({
  frame,
  node,
  executor,
}: {
  frame: Frame<SparkNodeState>
  node: Address
  executor: SparkExecutorState
}) {
  const before = frame.last?.node === node ? frame.last.before : undefined
  // The executor drops a task's inputs when the task ends. In that step, show them from the previous state, because
  // they explain the task's output.
  const running = executor.running ?? (before?.role === 'executor' && isNodeUp(frame, node) ? before.running : null)
  // A partition in the executor's own cache needs no fetch.
  const fetched =
    running?.task.inputs.flatMap((input, i) =>
      input.block === null && input.executor === node ? [] : (running.fetched[i] ?? []),
    ) ?? []
  const cached = listCachedPartitions(frame, executor).map(({ id, text }) => ({
    text,
    isNew: before?.role === 'executor' && !(id in before.cache),
  }))
  const records = fetched
    .slice(0, MAX_LISTED_ITEMS)
    .map((record) => ({ text: truncateLabel(formatRecordForFigure(record), MAX_RECORD_CHARACTERS) }))
  return (
    <>
      <ListField title="Fetched records" name="running" items={records} total={fetched.length} />
      <ListField title="Cached partitions" name="cache" items={cached} />
    </>
  )
}

function ActionResults({ driver }: { driver: SparkDriverState }) {
  const { results, internalResults = [], savedFiles = [] } = driver
  if (results.length === internalResults.length) return null
  const actions = findRddActionsWithLaunchedTasks(driver)
  return (
    <section className={styles.section} data-action-results>
      <h2>Results of actions</h2>
      {results.map((value, i) => {
        const action = actions.get(i)
        if (internalResults.includes(i) || action?.outputPath !== undefined) return null
        return (
          <p key={i}>
            <span className={styles.muted}>
              {action ? `${action.operation}() in line ${action.line}` : `Action ${i + 1}`}:{' '}
            </span>
            <code className={styles.data}>{truncateLabel(JSON.stringify(value), MAX_RESULT_CHARACTERS)}</code>
          </p>
        )
      })}
      {savedFiles.map(({ name, text }) => (
        <p key={name}>
          <span className={styles.muted}>{name}: </span>
          <code className={styles.data}>{truncateLabel(JSON.stringify(text), MAX_RESULT_CHARACTERS)}</code>
        </p>
      ))}
    </section>
  )
}
