import { useMemo } from 'react'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Step } from '../../../engine/record/step.ts'
import { sparkProgramLineId } from '../../../narration/spark/phrases.ts'
import type { SparkConfig } from '../../../protocols/spark/config.ts'
import { type SparkNodeState, sparkDriverOf } from '../../../protocols/spark/state.ts'
import { useNodeChipStyle } from '../../../ui/narration/useNodeChipStyle.ts'
import { PseudocodeListing } from '../../../ui/panes/PseudocodeListing.tsx'
import type { SidebarPane } from '../../../ui/panes/sidebarPane.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../../sidebarPanes.tsx'
import { useSparkRun } from '../typedRun.ts'
import { BytesReadComparisonPane } from './BytesReadComparisonPane.tsx'
import { findBytesReadBenchmarkForScenario } from './comparedRuns.ts'
import styles from './panes.module.css'
import { SparkStatePane } from './SparkStatePane.tsx'

/**
 * Returns the program lines to highlight. For a step that runs no line, such as a fetch, these are the lines of the
 * executor's current task.
 */
function findCurrentLines(frame: Frame<SparkNodeState>): Pick<Step, 'node' | 'notes'> | undefined {
  const step = frame.last
  const task = step?.after?.role === 'executor' ? step.after.running?.task : undefined
  if (step === undefined || task === undefined || step.notes.some(({ line }) => line !== undefined)) return step
  const { rdds } = sparkDriverOf(frame)
  return {
    node: step.node,
    notes: task.computes.map(({ rdd }) => ({ line: sparkProgramLineId(rdds[rdd]?.line ?? 0) })),
  }
}

/** Shows the program at every step, even if the step runs none of its lines. */
function ProgramPane() {
  const run = useSparkRun()
  const toneOf = useNodeChipStyle()
  const lines = useMemo(() => run && findCurrentLines(run.frame), [run])
  if (run === undefined) return null
  return (
    <div className={styles.program}>
      <PseudocodeListing lastStep={lines} listing={run.listing} toneOf={toneOf} idleProcedure={run.listing[0]?.name} />
    </div>
  )
}

export const sparkPanes: readonly SidebarPane<SparkConfig>[] = [
  createCodePane(ProgramPane),
  createSidebarPane('State', SparkStatePane),
  createSidebarPane('Load', BytesReadComparisonPane, {
    label: 'Bytes',
    appliesTo: (scenario) => findBytesReadBenchmarkForScenario(scenario) !== undefined,
    showsInPresenterMode: true,
  }),
  createInvariantsPane(),
]
