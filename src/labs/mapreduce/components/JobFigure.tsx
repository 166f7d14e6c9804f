import { type MouseEvent, memo, type ReactNode } from 'react'
import { useFollowedWord, useView } from '../../../store/view.ts'
import { MarkedKeyContext } from '../follow-word/ClickableWords.tsx'
import { useFollowedWordEvents, useNarrateFollowedWord } from '../follow-word/useFollowedWordEvents.ts'
import type { JobColumn } from '../layout/columnWidths.ts'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import { findJobFigureBox } from '../layout/jobLayout.ts'
import type { JobFocus } from '../model/jobPhase.ts'
import type { JobBoxProps } from './boxes/boxParts.tsx'
import { InputBlockReplicas } from './boxes/InputBlockReplicas.tsx'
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
import { TaskTiles } from './TaskTiles.tsx'

interface JobFigureProps {
  drawing: JobFigureAtStep
  toggles: Readonly<Record<'phases' | 'pairs' | 'lanes' | 'progress' | 'loads', boolean>>
  onFocus(focus: JobFocus): void
}

/**
 * Draws the static part of a job: the nodes, and the columns from the splits to the output. Messages are drawn
 * separately.
 */
export const JobFigure = memo(function JobFigure({ drawing, toggles, onFocus }: JobFigureProps) {
  const { margin, right, bottom, headings, scale, focus } = drawing.layout
  return (
    <g
      className={`${toggles.pairs ? '' : styles.withoutPairs} ${toggles.progress ? '' : styles.withoutProgress}`}
      data-arrangement={`${focus} of job ${drawing.viewModel.job?.chain?.job ?? 1}`}
    >
      <rect
        data-key-object
        fill="none"
        x={margin}
        y={headings.y}
        width={right - margin}
        height={Math.max(0, bottom - headings.y)}
      />
      <JobChainProgressBar {...drawing} />
      <MapReduceNodeRow {...drawing} />
      {toggles.phases && <JobPhaseHeadings drawing={drawing} onFocus={onFocus} />}
      {toggles.lanes && <ShuffleLines {...drawing} />}
      {scale === 'tiles' ? <TaskTiles {...drawing} /> : <JobColumns drawing={drawing} showsLoads={toggles.loads} />}
    </g>
  )
})

function JobColumns({ drawing, showsLoads }: { drawing: JobFigureAtStep; showsLoads: boolean }) {
  const { layout, viewModel, active, replicas, markedKey } = drawing
  const followed = useFollowedWord()
  const follow = useView((view) => view.followWord)
  useNarrateFollowedWord(useFollowedWordEvents())
  const followClickedWord = (event: MouseEvent) => {
    const word = (event.target as Element).closest<SVGElement>('[data-key]')?.dataset.key
    if (word === undefined) return
    event.stopPropagation()
    follow(word === followed ? undefined : word)
  }
  function drawColumn<T extends { index: number }>(
    column: JobColumn,
    items: readonly T[],
    draw: (item: T, props: JobBoxProps) => ReactNode,
  ) {
    return items.map((item) => {
      const box = findJobFigureBox(layout, column, item.index)
      return (
        box && <g key={item.index}>{draw(item, { box, drawing, active: active.has(`${column} ${item.index}`) })}</g>
      )
    })
  }
  // While the input is being written, its replicas take the place of the map tasks.
  const maps = replicas.length > 0 ? [] : viewModel.maps
  const splitTitles = chooseSplitTitles(drawing)
  return (
    <MarkedKeyContext value={markedKey}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the sidebar has a button for each word, and a search field */}
      <g onClick={followClickedWord} data-has-subject={Boolean(drawing.subjects?.boxes.size)}>
        {drawColumn('split', viewModel.splits, (split, props) => (
          <InputSplitBox {...props} split={split} title={splitTitles[split.index] ?? ''} />
        ))}
        {drawColumn('map', maps, (map, props) => (
          <MapTaskBox {...props} map={map} />
        ))}
        {drawColumn('combined', viewModel.maps, (map, props) => (
          <FoldedMapOutputBox {...props} map={map} />
        ))}
        {drawColumn('partition', viewModel.maps, (map, props) => (
          <MapOutputBox {...props} map={map} />
        ))}
        {drawColumn('reduce', viewModel.reduces, (reduce, props) => (
          <ReduceTaskBox {...props} reduce={reduce} showsLoad={showsLoads} />
        ))}
        {drawColumn('output', viewModel.outputs, (output, props) => (
          <OutputFileBox {...props} output={output} />
        ))}
        <InputBlockReplicas {...drawing} />
        <ReduceBarrier {...drawing} />
      </g>
    </MarkedKeyContext>
  )
}
