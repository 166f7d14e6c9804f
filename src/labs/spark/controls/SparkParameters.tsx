import { type SparkConfig, sparkExecutorNames } from '../../../protocols/spark/config.ts'
import { MAX_SPARK_EXECUTORS } from '../../../protocols/spark/format.ts'
import { editScenario } from '../../../store/session/editScenario.ts'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { useTypedLabRun } from '../../../ui/hooks/useTypedLabRun.ts'
import { withSparkConfig } from '../editor/editedSparkScenario.ts'
import { ProgramEditorButton } from '../editor/ProgramEditorButton.tsx'

/** Keeps the names that a scenario gives to its executors, because its actions may refer to them. */
function resizeExecutors({ executors }: SparkConfig, count: number): SparkConfig['executors'] {
  if (typeof executors === 'number') return count
  return [...new Set([...executors, ...sparkExecutorNames({ executors: count })])].slice(0, count)
}

export function SparkParameters() {
  const run = useTypedLabRun<unknown, SparkConfig>('spark')
  if (run === undefined) return null
  const names = sparkExecutorNames(run.config)
  // An executor cannot be removed while an action, such as a crash, names it.
  const named = new Set(run.scenario.actions.flatMap(({ node, groups }) => [node, groups].flat(2)))
  const setCount = (count: number) =>
    editScenario('executors', (old) => withSparkConfig(old, { executors: resizeExecutors(run.config, count) }))
  return (
    <>
      <NumberStepper
        label="Executors"
        title="The number of executors. Each runs one task at a time."
        value={names.length}
        min={Math.max(1, names.findLastIndex((name) => named.has(name)) + 1)}
        max={MAX_SPARK_EXECUTORS}
        onChange={setCount}
      />
      <ProgramEditorButton label="Edit the input" />
    </>
  )
}
