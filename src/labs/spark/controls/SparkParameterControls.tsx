import { nodesNamedByAction } from '../../../engine/run/commonActions.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { type SparkConfig, sparkExecutorNames } from '../../../protocols/spark/config.ts'
import { MAX_SPARK_EXECUTORS } from '../../../protocols/spark/format.ts'
import { NumberStepper } from '../../../ui/controls/NumberStepper.tsx'
import { SecondarySettings } from '../../../ui/controls/SecondarySettings.tsx'
import { withChangedSparkConfig } from '../editor/editedSparkScenario.ts'
import { ProgramEditorButton } from '../editor/ProgramEditorButton.tsx'
import { editSparkScenario, useSparkRun } from '../typedRun.ts'

/**
 * Returns the `executors` setting for `count` executors. Existing names are kept, because the scenario's actions may
 * refer to them.
 */
function resizeExecutors({ executors }: SparkConfig, count: number): SparkConfig['executors'] {
  if (typeof executors === 'number') return count
  return distinctItems([...executors, ...sparkExecutorNames({ executors: count })]).slice(0, count)
}

export function SparkParameterControls() {
  const run = useSparkRun()
  if (run === undefined) return null
  const names = sparkExecutorNames(run.scenario.config)
  // An executor cannot be removed while an action, such as a crash, names it.
  const named = new Set(run.scenario.actions.flatMap(nodesNamedByAction))
  const setCount = (count: number) =>
    editSparkScenario('executors', (old) =>
      withChangedSparkConfig(old, { executors: resizeExecutors(run.scenario.config, count) }),
    )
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
      <SecondarySettings>
        <ProgramEditorButton label="Edit the input" />
      </SecondarySettings>
    </>
  )
}
