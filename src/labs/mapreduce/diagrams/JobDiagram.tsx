import { useMemo } from 'react'
import type { Frame } from '../../../engine/record/frame.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import { buildJobViewModel } from '../model/jobViewModel.ts'
import type { MapReduceRun } from '../typedRun.ts'
import { ExecutionOverviewDiagram } from './ExecutionOverviewDiagram.tsx'
import { ShuffleDiagram } from './ShuffleDiagram.tsx'
import { buildShuffleDiagramModel } from './shuffleModel.ts'

interface JobDiagramProps {
  readonly kind: 'shuffle' | 'overview'
  readonly opened: MapReduceRun
  readonly area: PixelRect
}

const viewModelOf = (frame: Frame<MapReduceState>, config: MapReduceConfig) =>
  buildJobViewModel(frame, getDisplayedStepDetails(frame), config, true)

/** Draws a small job as a simple diagram, instead of the detailed columns. */
export function JobDiagram({ kind, opened: { frame, scenario, recording, length }, area }: JobDiagramProps) {
  const { config } = scenario
  const job = useMemo(() => viewModelOf(frame, config), [frame, config])
  const final = useMemo(() => viewModelOf(recording.frame(length), config), [recording, length, config])
  if (kind === 'overview') return <ExecutionOverviewDiagram job={job} area={area} />
  return <ShuffleDiagram model={buildShuffleDiagramModel(job, final, config)} area={area} />
}
