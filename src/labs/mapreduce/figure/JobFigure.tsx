import { memo, useMemo } from 'react'
import { useSession } from '../../../store/session.ts'
import { useView } from '../../../store/view.ts'
import type { JobDrawing } from '../drawing/drawing.ts'
import { boxIn } from '../drawing/layout.ts'
import { threadOf } from '../drawing/thread.ts'
import type { Touch } from '../picture/trail.ts'
import { useFeaturedKey } from '../useFeaturedKey.ts'
import { useTouchWords, useTrail } from '../useTrail.ts'
import { Backups } from './Backups.tsx'
import styles from './boxes.module.css'
import { LinesFigure } from './LinesFigure.tsx'
import { MapBox } from './MapBox.tsx'
import { OutputBox } from './OutputBox.tsx'
import { PartitionBox } from './PartitionBox.tsx'
import { ReduceBox } from './ReduceBox.tsx'
import { Replicas } from './Replicas.tsx'
import { Shuffle } from './Shuffle.tsx'
import { SplitBox } from './SplitBox.tsx'
import { Strip } from './Strip.tsx'
import { ThreadLines } from './Thread.tsx'
import { TilesFigure } from './TilesFigure.tsx'
import { Titles } from './Titles.tsx'
import { Featured, Followed } from './Words.tsx'

/**
 * Draws the static part of a job: the nodes, and the columns from the splits to the output. Messages are drawn
 * separately.
 */
export const JobFigure = memo(function JobFigure({ drawing }: { drawing: JobDrawing }) {
  const { layout, chips, titles } = drawing
  return (
    <>
      <rect
        data-key-object
        fill="none"
        x={layout.margin}
        y={layout.headings.y}
        width={layout.right - layout.margin}
        height={Math.max(0, layout.bottom - layout.headings.y)}
      />
      <Strip chips={chips} layout={layout} />
      <Titles layout={layout} titles={titles} />
      {layout.usesTextRows ? (
        <LinesFigure drawing={drawing} />
      ) : layout.scale === 'tiles' ? (
        <TilesFigure drawing={drawing} />
      ) : (
        <Columns drawing={drawing} />
      )}
    </>
  )
})

function Columns({ drawing }: { drawing: JobDrawing }) {
  const { layout, viewModel, active, shuffle, replicas } = drawing
  const reducers = viewModel.reduces.length
  const writing = new Set(viewModel.pipelines.map(({ split }) => split))
  const followed = useView((view) => view.followedWord)
  const follow = useView((view) => view.followWord)
  const featured = useFeaturedKey()
  const cursor = useSession((session) => session.opened?.cursor)
  const thread = useMemo(
    () => (followed === undefined ? undefined : threadOf(viewModel, layout, followed)),
    [viewModel, layout, followed],
  )
  const trail = useTrail()
  useTouchWords(trail)
  const touched = trail.filter(({ step }) => step === cursor).map(placeTouched)
  const look = (name: string) => {
    if (thread === undefined) return ''
    if (!thread.boxKeys.has(name)) return styles.aside
    return `${styles.onThread} ${touched.includes(name) ? styles.now : ''}`
  }
  const isOnThread = (map: number, reducer: number) =>
    reducer === thread?.reducer && thread.segments.some(({ name }) => name === `shuffle ${map}`)
  return (
    <Followed value={followed}>
      <Featured value={followed === undefined ? featured : undefined}>
        {/* biome-ignore lint/a11y/noStaticElementInteractions: the sidebar has a button for each word, and a search field */}
        <g
          className={thread && styles.following}
          onClick={(event) => {
            const word = (event.target as Element).closest<SVGElement>('[data-key]')?.dataset.key
            if (word === undefined) return
            event.stopPropagation()
            follow(word === followed ? undefined : word)
          }}
        >
          <g className={look('shuffle')}>
            <Shuffle
              marks={thread ? shuffle.filter(({ map, reducer }) => !isOnThread(map, reducer)) : shuffle}
              zoom={layout.zoom}
            />
          </g>
          {viewModel.splits.map((split) => {
            const name = `split ${split.index}`
            const box = boxIn(layout, 'split', split.index)
            if (box === undefined) return null
            return (
              <g key={split.index} className={look(name)}>
                <SplitBox split={split} map={viewModel.shape.map} box={box} layout={layout} active={active.has(name)} />
              </g>
            )
          })}
          {viewModel.maps.map((map) => {
            const name = `map ${map.index}`
            const box = boxIn(layout, 'map', map.index)
            const partition = boxIn(layout, 'partition', map.index)
            if (box === undefined || partition === undefined || writing.has(map.index)) return null
            return (
              <g key={map.index}>
                <g className={look(name)}>
                  <MapBox map={map} box={box} layout={layout} active={active.has(name)} />
                </g>
                <g className={look(`partition ${map.index}`)}>
                  <PartitionBox map={map} box={partition} layout={layout} active={active} reducers={reducers} />
                </g>
              </g>
            )
          })}
          <Replicas marks={replicas} layout={layout} look={(split) => look(`split ${split}`)} />
          {viewModel.reduces.map((reduce) => {
            const box = boxIn(layout, 'reduce', reduce.index)
            const output = boxIn(layout, 'output', reduce.index)
            const file = viewModel.outputs[reduce.index]
            if (box === undefined || output === undefined || file === undefined) return null
            const name = `reduce ${reduce.index}`
            return (
              <g key={reduce.index}>
                <g className={look(name)}>
                  <ReduceBox reduce={reduce} box={box} layout={layout} active={active.has(name)} />
                </g>
                <g className={look(`output ${reduce.index}`)}>
                  <OutputBox output={file} box={output} layout={layout} active={active.has(`output ${reduce.index}`)} />
                </g>
              </g>
            )
          })}
          <Backups reduces={viewModel.reduces} layout={layout} active={active} />
          {thread && <ThreadLines path={thread} />}
        </g>
      </Featured>
    </Followed>
  )
}

/** Returns the key of the box in which a step affects the followed word. */
function placeTouched({ kind, map, reducer }: Touch): string {
  if (kind === 'map') return `map ${map}`
  if (kind === 'combine') return `partition ${map}`
  return `${kind === 'output' ? 'output' : 'reduce'} ${reducer}`
}
