import { sum } from 'd3-array'
import { useMemo } from 'react'
import { plannedJobsOf } from '../../../protocols/mapreduce/chain/jobs.ts'
import { STAGE_PHONE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import type { StageState } from '../../../ui/stage/useStage.ts'
import { jobDataKindOf, listHiddenJobColumns } from '../layout/columnWidths.ts'
import { countLinesOfJobContent } from '../layout/contentLines.ts'
import { type JobLayout, layOutJobFigure } from '../layout/jobLayout.ts'
import { findJobOnMaster, lastStepOfDisplayedJob } from '../model/displayedJob.ts'
import type { JobFocus } from '../model/jobPhase.ts'
import { buildJobViewModel, type JobViewModel } from '../model/jobViewModel.ts'
import type { MapReduceRun } from '../typedRun.ts'

/** A job with more pairs than this fills its boxes anyway, so measuring its content would only take time. */
const MAX_MEASURED_PAIRS = 40

/** Lays out the displayed job. Each box is sized for its content at the end, so the boxes hold still between steps. */
export function useJobLayout(
  { recording, length, cursor, scenario: { config } }: MapReduceRun,
  viewModel: JobViewModel,
  { size, zoom, toggles }: StageState<'nodes' | 'mapOutput' | 'reducers' | 'allPhases'>,
  focus: JobFocus,
): JobLayout | undefined {
  const lastStep = lastStepOfDisplayedJob(recording, length, cursor)
  const final = useMemo(() => {
    const frame = recording.frame(lastStep)
    const job = findJobOnMaster(frame)
    const isSmall =
      job?.phase === 'done' &&
      sum(job.maps, ({ report }) => (report ? Math.max(report.inputRecords, report.outputRecords) : 0)) <=
        MAX_MEASURED_PAIRS
    return {
      keys: job?.reduces.map(({ winner }) => winner?.report.inputGroups ?? 0),
      lines: isSmall ? countLinesOfJobContent(buildJobViewModel(frame, config)) : undefined,
      hasRepeatedMap: job?.maps.some(({ attempts }) => attempts.length > 1) ?? false,
    }
  }, [recording, lastStep, config])
  const [maps, reducers] = [viewModel.maps.length, viewModel.reduces.length]
  const content = jobDataKindOf(config)
  const hasCombiner = viewModel.shape.combiner
  const isChain = useMemo(() => plannedJobsOf(config).length > 1, [config])
  const { nodes: hasNodes, mapOutput: showsMapOutput, reducers: showsReducers, allPhases: wantsAllPhases } = toggles
  // A phone fits only two columns of long values, and a file repeats the results of reduce.
  const isCramped =
    content === 'custom' && focus === 'output' && reducers > 0 && (size?.width ?? 0) < STAGE_PHONE_BREAKPOINT_px
  const hasFiles = viewModel.outputs.every(({ status }) => status === 'stored' || status === 'gone')
  const omitted = isCramped && (hasFiles ? 'result' : 'output')
  return useMemo(() => {
    const hidden = listHiddenJobColumns(showsMapOutput, showsReducers).concat(omitted || [])
    const job = { ...final, maps, reducers, content, hasCombiner, isChain, hasNodes, wantsAllPhases, hidden }
    return size && layOutJobFigure(size, zoom, job, focus)
  }, [
    size,
    zoom,
    final,
    maps,
    reducers,
    content,
    hasCombiner,
    isChain,
    hasNodes,
    showsMapOutput,
    showsReducers,
    wantsAllPhases,
    focus,
    omitted,
  ])
}
