import { useMemo, useRef, useState } from 'react'
import type { World } from '../../engine/kernel/world.ts'
import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'
import { MAPREDUCE_CLIENT, MAPREDUCE_MASTER, type MapReduceState, NAMENODE } from '../../protocols/mapreduce/state.ts'
import { frameFocus } from '../../scene/focus.ts'
import { useSession } from '../../store/session.ts'
import { useView } from '../../store/view.ts'
import { StageFigure } from '../../ui/Figure.tsx'
import { useFigureZoom } from '../../ui/figureZoom.ts'
import { useLayerVisibility } from '../../ui/useLayers.ts'
import { useSelectedNode } from '../../ui/useSelectedNode.ts'
import { useElementSize } from '../../ui/useSize.ts'
import { ActionBar } from './ActionBar.tsx'
import type { Content } from './drawing/columnWidths.ts'
import { drawJob } from './drawing/drawing.ts'
import { layOut, NARROW, type Part } from './drawing/layout.ts'
import { partOf } from './drawing/part.ts'
import { JobFigure } from './figure/JobFigure.tsx'
import styles from './JobStage.module.css'
import { JobTable } from './JobTable.tsx'
import { useStageLayers } from './layers.ts'
import { nodeActions } from './nodeActions.ts'
import { jobOf, pictureOf, shapeOf, workersIn } from './picture/picture.ts'
import { useFollowedWord } from './useTrail.ts'

const PARTS = [
  { part: 'map', words: 'Map' },
  { part: 'shuffle', words: 'Shuffle' },
  { part: 'output', words: 'Output' },
] as const

function contentOf({ job, input }: MapReduceConfig): Content {
  if (job !== 'wordcount') return 'custom'
  return input !== undefined && 'pairs' in input ? 'pairs' : 'words'
}

/** Shows a job as columns, from the input splits to the output files. */
export function JobStage() {
  const opened = useSession((session) => session.opened)
  const { layers } = useStageLayers()
  const { table: asTable, nodes: hasNodes } = useLayerVisibility(layers)
  const presenting = useView((view) => view.presenting)
  const selected = useSelectedNode()
  const selectedByUser = useView((view) => view.selected)
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const zoom = useFigureZoom()
  const frame = opened?.frame
  const config = opened?.scenario.config as MapReduceConfig | undefined
  // On a narrow stage, the section that the user picks stays selected until the step changes.
  const [chosen, setChosen] = useState<{ cursor: number; part: Part }>()

  const focus = useMemo(() => frame && frameFocus(frame), [frame])
  const followed = useMemo(() => (frame ? partOf(frame) : 'map'), [frame])
  const part = chosen !== undefined && chosen.cursor === frame?.cursor ? chosen.part : followed
  const shape = useMemo(() => frame && config && shapeOf(frame as World<MapReduceState>, config), [frame, config])
  const { maps = 0, reducers = 0 } = shape ?? {}
  const { recording, length = 0 } = opened ?? {}
  // Each reducer's box has its final height from the start, so that nothing moves during the run.
  const keys = useMemo(() => {
    const job = recording && jobOf(recording.frame(length) as World<MapReduceState>)
    return job?.reduces.map(({ winner }) => winner?.report.inputGroups ?? 0)
  }, [recording, length])
  const content = config && contentOf(config)
  const hasBackups = config?.speculative
  const layout = useMemo(
    () => size && layOut(size, zoom, { maps, reducers, keys, content, hasBackups }, part, { presenting, hasNodes }),
    [size, zoom, maps, reducers, keys, content, hasBackups, part, presenting, hasNodes],
  )
  const picture = useMemo(
    () =>
      frame &&
      focus &&
      config &&
      layout &&
      pictureOf(frame, focus, config, layout.scale !== 'tiles' || layout.usesTextRows),
    [frame, focus, config, layout],
  )
  const word = useFollowedWord()
  const drawing = useMemo(
    () =>
      frame &&
      focus &&
      config &&
      picture &&
      layout &&
      drawJob(frame, focus, picture, layout, selectedByUser, config.combiner, word),
    [frame, focus, config, picture, layout, selectedByUser, word],
  )
  if (frame === undefined || focus === undefined || config === undefined) return null

  const world = frame as World<MapReduceState>
  const ids = [MAPREDUCE_CLIENT, NAMENODE, MAPREDUCE_MASTER, ...workersIn(world)].filter(
    (id) => world.status(id) !== undefined,
  )
  return (
    <StageFigure
      box={box}
      size={size}
      figureClass={styles.figure}
      label={`MapReduce job with ${maps} map ${maps === 1 ? 'task' : 'tasks'} and ${reducers} ${reducers === 1 ? 'reducer' : 'reducers'}`}
      ids={ids}
      selected={selected}
      menuTitle={String}
      menuOf={(id) => nodeActions(String(id), world)}
      staticLayer={drawing && <JobFigure drawing={drawing} />}
      messages={drawing?.messages ?? []}
      zoom={zoom}
      tableView={asTable && picture && <JobTable picture={picture} />}
      layers={layers}
      actions={<ActionBar world={world} selected={selected} />}
    >
      {size !== undefined && size.width < NARROW && !asTable && (
        <div className={styles.parts} role="group" aria-label="Phase to show">
          {PARTS.map(({ part: name, words }) => (
            <button
              key={name}
              type="button"
              aria-pressed={part === name}
              onClick={() => setChosen({ cursor: frame.cursor, part: name })}
            >
              {words}
            </button>
          ))}
        </div>
      )}
    </StageFigure>
  )
}
