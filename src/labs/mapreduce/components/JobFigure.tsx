import type { MouseEvent } from 'react'
import { memo, type ReactNode, useMemo } from 'react'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { currentKeyStepHeadline } from '../../../store/player/keySteps.ts'
import { usePlayer } from '../../../store/player/player.ts'
import { useSession } from '../../../store/session/session.ts'
import { useView } from '../../../store/view.ts'
import pathStyles from '../follow-word/ClickableWords.module.css'
import { ClickableWords, FollowedWordContext, KeyQuotedInHeadlineContext } from '../follow-word/ClickableWords.tsx'
import { useFollowedWordEvents, useNarrateFollowedWord } from '../follow-word/useFollowedWordEvents.ts'
import type { FollowedWordEvent } from '../follow-word/wordEvents.ts'
import { layOutFollowedWordPath } from '../follow-word/wordPath.ts'
import type { JobColumn } from '../layout/columnWidths.ts'
import type { JobFigureAtStep } from '../layout/jobFrameLayout.ts'
import { findJobFigureBox } from '../layout/jobLayout.ts'
import { layOutTaskTextRow } from '../layout/text/boxText.ts'
import { useMapReduceRun } from '../typedRun.ts'
import { BackupReduceAttempts } from './boxes/BackupReduceAttempts.tsx'
import styles from './boxes/boxes.module.css'
import type { JobBoxProps } from './boxes/boxParts.tsx'
import { InputBlockReplicas } from './boxes/InputBlockReplicas.tsx'
import { InputSplitBox } from './boxes/InputSplitBox.tsx'
import { MapOutputBox } from './boxes/MapOutputBox.tsx'
import { MapTaskBox } from './boxes/MapTaskBox.tsx'
import { OutputFileBox } from './boxes/OutputFileBox.tsx'
import { ReduceTaskBox } from './boxes/ReduceTaskBox.tsx'
import { JobChainProgressBar } from './JobChainProgressBar.tsx'
import { JobPhaseHeadings } from './JobPhaseHeadings.tsx'
import { MapReduceNodeRow } from './MapReduceNodeRow.tsx'
import { ShuffleLines } from './ShuffleLines.tsx'
import { TaskTiles } from './TaskTiles.tsx'
import ink from './textStyles.module.css'

/**
 * Draws the static part of a job: the nodes, and the columns from the splits to the output. Messages are drawn
 * separately.
 */
export const JobFigure = memo(function JobFigure({ drawing }: { drawing: JobFigureAtStep }) {
  const { layout } = drawing
  const { margin, right, bottom, headings } = layout
  return (
    <>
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
      <JobPhaseHeadings {...drawing} />
      {layout.usesTextRows ? (
        <TaskTextRows {...drawing} />
      ) : layout.scale === 'tiles' ? (
        <TaskTiles {...drawing} />
      ) : (
        <JobColumns {...drawing} />
      )}
    </>
  )
})

const findClickedWord = ({ target }: MouseEvent) => (target as Element).closest<SVGElement>('[data-key]')?.dataset.key

function JobColumns(drawing: JobFigureAtStep) {
  const { layout, viewModel, active, shuffle } = drawing
  const writing = new Set(viewModel.pipelines.map(({ split }) => split))
  const followed = useView((view) => view.followedWord)
  const follow = useView((view) => view.followWord)
  const featured = useFeaturedKey()
  const cursor = useSession((session) => session.opened?.cursor)
  const wordPath = useMemo(
    () => (followed === undefined ? undefined : layOutFollowedWordPath(viewModel, layout, followed)),
    [viewModel, layout, followed],
  )
  const events = useFollowedWordEvents()
  useNarrateFollowedWord(events)
  const changedBoxes = events.filter(({ step }) => step === cursor).map(boxKeyOfEvent)
  const look = (name: string) => {
    if (wordPath === undefined) return ''
    if (!wordPath.boxKeys.has(name)) return styles.aside
    return `${styles.onThread} ${changedBoxes.includes(name) ? styles.now : ''}`
  }
  const isOnWordPath = (map: number, reducer: number) =>
    reducer === wordPath?.reducer && wordPath.segments.some(({ name }) => name === `shuffle ${map}`)
  const drawCell = (column: JobColumn, index: number, draw: (props: JobBoxProps) => ReactNode) => {
    const name = `${column} ${index}`
    const box = findJobFigureBox(layout, column, index)
    return (
      box && (
        <g key={name} className={look(name)}>
          {draw({ box, layout, active: active.has(name) })}
        </g>
      )
    )
  }
  // A custom map function may treat each input file differently, so the splits name their files if there are several.
  const showsFiles =
    viewModel.shape.own !== undefined && viewModel.splits.some(({ file }) => file !== viewModel.splits[0]?.file)
  const drawOutputFile = (index: number) => {
    const file = viewModel.outputs[index]
    return file && drawCell('output', index, (cell) => <OutputFileBox {...cell} output={file} />)
  }
  const maps = viewModel.maps.filter(({ index }) => !writing.has(index))
  return (
    <FollowedWordContext value={followed}>
      <KeyQuotedInHeadlineContext value={followed === undefined ? featured : undefined}>
        {/* biome-ignore lint/a11y/noStaticElementInteractions: the sidebar has a button for each word, and a search field */}
        <g
          className={wordPath && styles.following}
          onClick={(event) => {
            const word = findClickedWord(event)
            if (word === undefined) return
            event.stopPropagation()
            follow(word === followed ? undefined : word)
          }}
        >
          <g className={look('shuffle')}>
            <ShuffleLines
              marks={wordPath ? shuffle.filter(({ map, reducer }) => !isOnWordPath(map, reducer)) : shuffle}
              zoom={layout.zoom}
            />
          </g>
          {viewModel.splits.map((split) =>
            drawCell('split', split.index, (cell) => (
              <InputSplitBox {...cell} split={split} map={viewModel.shape.map} showsFile={showsFiles} />
            )),
          )}
          {maps.map((map) => (
            <g key={map.index}>
              {drawCell('map', map.index, (cell) => (
                <MapTaskBox {...cell} map={map} />
              ))}
              {layout.isMapOnly
                ? drawOutputFile(map.index)
                : drawCell('partition', map.index, (cell) => <MapOutputBox {...cell} map={map} active={active} />)}
            </g>
          ))}
          <InputBlockReplicas {...drawing} look={look} />
          {viewModel.reduces.map((reduce) => (
            <g key={reduce.index}>
              {drawCell('reduce', reduce.index, (cell) => (
                <ReduceTaskBox {...cell} reduce={reduce} />
              ))}
              {drawOutputFile(reduce.index)}
            </g>
          ))}
          <BackupReduceAttempts {...drawing} />
          {wordPath?.segments.map(({ name, line, width, isTraveled }) => (
            <path
              key={name}
              className={isTraveled ? pathStyles.thread : pathStyles.threadToCome}
              data-thread={name}
              d={line}
              strokeWidth={isTraveled ? width : Math.min(width, 2)}
            />
          ))}
        </g>
      </KeyQuotedInHeadlineContext>
    </FollowedWordContext>
  )
}

/**
 * Returns the name of the figure's box in which an event of the followed word happens, such as `map 0` or `reduce 1`.
 */
function boxKeyOfEvent({ kind, map, reducer }: FollowedWordEvent): string {
  if (kind === 'map') return `map ${map}`
  if (kind === 'combine') return `partition ${map}`
  return `${kind === 'output' ? 'output' : 'reduce'} ${reducer}`
}

/** Draws a small job on a phone, with one row of text for each task in the visible group of columns. */
function TaskTextRows({ tiles, layout, viewModel }: JobFigureAtStep) {
  const follow = useView((view) => view.followWord)
  const { part, fontSizes } = layout
  const [grid, tasks, letter] =
    part === 'map' ? [tiles?.maps, viewModel.maps, 'm'] : [tiles?.reduces, viewModel.reduces, 'r']
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: keyboard users choose a word with the sidebar's buttons or search field
    <g onClick={(event) => follow(findClickedWord(event))}>
      {tasks.map(({ index, status }) => {
        const box = grid?.boxOf(index)
        if (box === undefined) return null
        return (
          <g key={index} data-task={`${letter}${index}`} data-standing={status}>
            <text className={ink.strong} x={box.x} y={box.y + fontSizes.mono * 1.17} fontSize={fontSizes.mono}>
              {letter}
              {index}
            </text>
            <ClickableWords words={layOutTaskTextRow(viewModel, index, box, layout)} size={fontSizes.mono} />
          </g>
        )
      })}
    </g>
  )
}

/**
 * Returns the key that the figure should highlight, which is the first quoted word or tuple, such as [1,2], in the
 * current headline. Headlines are shown only in Key steps mode.
 */
function useFeaturedKey(): string | undefined {
  const opened = useMapReduceRun()
  const isInKeySteps = usePlayer((player) => player.steppingMode === 'keySteps')
  return useMemo(() => {
    const claim = opened && isInKeySteps ? currentKeyStepHeadline(opened) : undefined
    return claim && /(?<=")[^"]+(?=")|\[\d+(,\d+)+\]/.exec(sentenceToText(claim))?.[0]
  }, [opened, isInKeySteps])
}
