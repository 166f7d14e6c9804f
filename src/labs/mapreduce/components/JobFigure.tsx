import { memo, type ReactNode } from 'react'
import { paintLine, paintShape } from '../../../scene/graphics/tones.ts'
import { BoxText } from '../../../ui/marks/LabeledBox.tsx'
import { MarkedKeyContext } from '../follow-word/ClickableWords.tsx'
import type { JobColumn } from '../layout/columnWidths.ts'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import { findJobFigureBox, JOB_TEXT_SIZE } from '../layout/jobLayout.ts'
import type { JobFocus } from '../model/jobPhase.ts'
import { selectMapTaskData, selectReduceTaskData, selectSplitData } from './boxes/boxData.ts'
import { JOB_LEADER_LINE, type JobBoxProps } from './boxes/boxParts.tsx'
import { chooseSplitTitles, InputSplitBox } from './boxes/InputSplitBox.tsx'
import { FoldedMapOutputBox, MapOutputBox } from './boxes/MapOutputBox.tsx'
import { MapTaskBox } from './boxes/MapTaskBox.tsx'
import { OutputFileBox } from './boxes/OutputFileBox.tsx'
import { ReduceTaskBox } from './boxes/ReduceTaskBox.tsx'
import { JobChainProgressBar } from './JobChainProgressBar.tsx'
import { JobPhaseHeadings, ReduceBarrier } from './JobPhaseHeadings.tsx'
import styles from './JobStage.module.css'
import { MapReduceNodeRow } from './MapReduceNodeRow.tsx'
import { ShuffleLines } from './ShuffleLines.tsx'
import { documentOutlinePath } from './shapes.tsx'
import { TaskTiles } from './TaskTiles.tsx'
import { OtherWorkersLabel, SplitReadArrows, WorkerFrames } from './WorkerFrames.tsx'

interface JobFigureProps {
  drawing: JobFigureAtStep
  toggles: Readonly<Record<'phases' | 'pairs' | 'lanes' | 'progress' | 'loads', boolean>>
  onFocus?(focus: JobFocus): void
}

/**
 * Draws the static part of a job: the nodes, and the columns from the splits to the output. Messages are drawn
 * separately.
 */
export const JobFigure = memo(function JobFigure({ drawing, toggles, onFocus }: JobFigureProps) {
  const { space, bottom, headings, scale, focus } = drawing.layout
  return (
    <g
      className={`${toggles.pairs ? '' : styles.withoutPairs} ${toggles.progress ? '' : styles.withoutProgress}`}
      data-arrangement={`${focus} of job ${drawing.viewModel.job?.chain?.job ?? 1}, ${drawing.layout.crashedRows?.size ?? 0} crashed rows`}
    >
      <rect data-key-object fill="none" y={headings.y} width={space.width} height={Math.max(0, bottom - headings.y)} />
      <JobChainProgressBar {...drawing} />
      <MapReduceNodeRow chips={drawing.chips} />
      <OtherWorkersLabel {...drawing} />
      <WorkerFrames {...drawing} />
      {toggles.phases && <JobPhaseHeadings {...drawing} onFocus={onFocus} />}
      {toggles.lanes && <ShuffleLines {...drawing} />}
      {scale === 'tiles' ? <TaskTiles {...drawing} /> : <JobColumns drawing={drawing} showsLoads={toggles.loads} />}
    </g>
  )
})

function JobColumns({ drawing, showsLoads }: { drawing: JobFigureAtStep; showsLoads: boolean }) {
  const { layout, viewModel, active, replicas, markedKey } = drawing
  function drawColumn<T extends { index: number }>(
    column: JobColumn,
    items: readonly T[],
    draw: (item: T, props: JobBoxProps) => ReactNode,
  ) {
    return items.map((item) => {
      const box = findJobFigureBox(layout, column, item.index)
      return box && <g key={item.index}>{draw(item, { box, layout, active: active.has(`${column} ${item.index}`) })}</g>
    })
  }
  // While the input is being written, its replicas take the place of the map tasks.
  const maps = replicas.length > 0 ? [] : viewModel.maps
  const splitTitles = chooseSplitTitles(drawing)
  return (
    <MarkedKeyContext value={markedKey}>
      <g data-has-subject={drawing.hasSubject}>
        {drawColumn('split', viewModel.splits, (split, props) => (
          <InputSplitBox {...props} data={selectSplitData(drawing, split)} title={splitTitles[split.index] ?? ''} />
        ))}
        {drawColumn('map', maps, (map, props) => (
          <MapTaskBox {...props} data={selectMapTaskData(drawing, map)} />
        ))}
        {drawColumn('combined', viewModel.maps, (map, props) => (
          <FoldedMapOutputBox {...props} data={selectMapTaskData(drawing, map)} />
        ))}
        {drawColumn('partition', viewModel.maps, (map, props) => (
          <MapOutputBox {...props} data={selectMapTaskData(drawing, map)} />
        ))}
        {drawColumn('reduce', viewModel.reduces, (reduce, props) => (
          <ReduceTaskBox {...props} data={selectReduceTaskData(drawing, reduce)} showsLoad={showsLoads} />
        ))}
        {drawColumn('output', viewModel.outputs, (output, props) => (
          <OutputFileBox {...props} output={output} />
        ))}
        <SplitReadArrows {...drawing} />
        <InputBlockReplicas {...drawing} />
        <ReduceBarrier {...drawing} />
      </g>
    </MarkedKeyContext>
  )
}

/** Draws the datanodes of each block's write pipeline in order. A replica becomes solid once it is stored. */
function InputBlockReplicas({ replicas }: JobFigureAtStep) {
  return replicas.map((replica, i) => {
    const { split, worker, stored, x, y, height } = replica
    const before = replicas[i - 1]
    const paint = stored ? paintShape('muted', 1.5) : { ...paintLine('faint', 1.5), strokeDasharray: '4 4' }
    return (
      <g key={`${split} ${worker}`} data-node={worker} data-replica={`${split} ${worker}`} data-stored={stored}>
        {before?.split === split && (
          <path {...JOB_LEADER_LINE} d={`M${before.x + before.width + 4} ${y + height / 2}H${x - 4}`} />
        )}
        <path {...paint} strokeLinejoin="round" d={documentOutlinePath(replica, 10)} />
        <BoxText
          box={replica}
          size={JOB_TEXT_SIZE}
          tone={stored ? 'strong' : 'muted'}
          weight={stored ? 650 : 400}
          text={worker}
        />
      </g>
    )
  })
}
