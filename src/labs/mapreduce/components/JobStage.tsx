import { useMemo, useRef, useState } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import {
  MAPREDUCE_CLIENT,
  MAPREDUCE_MASTER,
  type MapReduceState,
  NAMENODE,
} from '../../../protocols/mapreduce/state.ts'
import { frameFocus } from '../../../scene/frameFocus.ts'
import { useSession } from '../../../store/session/session.ts'
import { useView } from '../../../store/view.ts'
import { useElementSize } from '../../../ui/hooks/useElementSize.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useLayerVisibility } from '../../../ui/stage/useLayerVisibility.ts'
import { useFigureZoom } from '../../../ui/stage/zoom/figureZoom.ts'
import { JobActionBar } from '../controls/JobActionBar.tsx'
import { mapReduceNodeActions } from '../controls/nodeActions.ts'
import { useMapReduceLayers } from '../controls/useMapReduceLayers.ts'
import { useFollowedWord } from '../follow-word/useWordEvents.ts'
import type { JobContentKind } from '../layout/columnWidths.ts'
import { layOutJobFrame } from '../layout/jobFrameLayout.ts'
import { type JobSection, layOutJob, NARROW_JOB_STAGE_PX } from '../layout/jobLayout.ts'
import { findCurrentJobSection } from '../layout/visibleSection.ts'
import { buildJobViewModel, countJobTasks, findMasterJob, listWorkerNames } from '../model/jobViewModel.ts'
import { JobFigure } from './JobFigure.tsx'
import styles from './JobStage.module.css'
import { JobTable } from './JobTable.tsx'

const SECTION_BUTTONS = [
  { part: 'map', words: 'Map' },
  { part: 'shuffle', words: 'Shuffle' },
  { part: 'output', words: 'Output' },
] as const

function contentKindOf({ job, input }: MapReduceConfig): JobContentKind {
  if (job !== 'wordcount') return 'custom'
  return input !== undefined && 'pairs' in input ? 'pairs' : 'words'
}

/** Shows a job as columns, from the input splits to the output files. */
export function JobStage() {
  const opened = useSession((session) => session.opened)
  const { layers } = useMapReduceLayers()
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
  const [chosen, setChosen] = useState<{ cursor: number; part: JobSection }>()

  const focus = useMemo(() => frame && frameFocus(frame), [frame])
  const followed = useMemo(() => (frame ? findCurrentJobSection(frame) : 'map'), [frame])
  const part = chosen !== undefined && chosen.cursor === frame?.cursor ? chosen.part : followed
  const shape = useMemo(() => frame && config && countJobTasks(frame as World<MapReduceState>, config), [frame, config])
  const { maps = 0, reducers = 0 } = shape ?? {}
  const { recording, length = 0 } = opened ?? {}
  // Each reducer's box has its final height from the start, so that nothing moves during the run.
  const keys = useMemo(() => {
    const job = recording && findMasterJob(recording.frame(length) as World<MapReduceState>)
    return job?.reduces.map(({ winner }) => winner?.report.inputGroups ?? 0)
  }, [recording, length])
  const content = config && contentKindOf(config)
  const hasBackups = config?.speculative
  const layout = useMemo(
    () => size && layOutJob(size, zoom, { maps, reducers, keys, content, hasBackups }, part, { presenting, hasNodes }),
    [size, zoom, maps, reducers, keys, content, hasBackups, part, presenting, hasNodes],
  )
  const viewModel = useMemo(
    () =>
      frame &&
      focus &&
      config &&
      layout &&
      buildJobViewModel(frame, focus, config, layout.scale !== 'tiles' || layout.usesTextRows),
    [frame, focus, config, layout],
  )
  const word = useFollowedWord()
  const frameLayout = useMemo(
    () =>
      frame &&
      focus &&
      config &&
      viewModel &&
      layout &&
      layOutJobFrame(frame, focus, viewModel, layout, selectedByUser, config.combiner, word),
    [frame, focus, config, viewModel, layout, selectedByUser, word],
  )
  if (frame === undefined || focus === undefined || config === undefined) return null

  const world = frame as World<MapReduceState>
  const ids = [MAPREDUCE_CLIENT, NAMENODE, MAPREDUCE_MASTER, ...listWorkerNames(world)].filter(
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
      menuOf={(id) => mapReduceNodeActions(String(id), world)}
      staticLayer={frameLayout && <JobFigure drawing={frameLayout} />}
      messages={frameLayout?.messages ?? []}
      zoom={zoom}
      tableView={asTable && viewModel && <JobTable picture={viewModel} />}
      layers={layers}
      actions={<JobActionBar world={world} selected={selected} />}
    >
      {size !== undefined && size.width < NARROW_JOB_STAGE_PX && !asTable && (
        <div className={styles.parts} role="group" aria-label="Phase to show">
          {SECTION_BUTTONS.map(({ part: name, words }) => (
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
