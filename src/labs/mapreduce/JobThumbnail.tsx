import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../protocols/mapreduce/state.ts'
import { createStillSceneInput } from '../../scene/sceneInput.ts'
import { SceneThumbnail } from '../../ui/stage/ThumbnailParts.tsx'
import { HdfsThumbnail } from '../hdfs/components/HdfsThumbnail.tsx'
import type { LabThumbnail } from '../lab.ts'
import { JobFigure } from './components/JobFigure.tsx'
import styles from './components/JobStage.module.css'
import { MachinesFigure } from './machines/MachinesFigure.tsx'
import { JOB_FIGURE_TOGGLES, type JobToggleName } from './model/toggles.ts'
import { buildJobScene } from './scene.ts'

const WIDTH = 860
/** The shuffle is the most recognizable part of a job. */
const TOGGLES = {
  ...Object.fromEntries(JOB_FIGURE_TOGGLES.map(({ name, on }) => [name, on])),
  nodes: false,
  phases: false,
  progress: false,
  shuffle: true,
} as Record<JobToggleName, boolean>

export default {
  lab: 'mapreduce',
  Drawing(props) {
    const { frame, config, show, width, height } = props
    if (config.input === undefined) return <HdfsThumbnail {...props} />
    const box = { width: WIDTH, height: (height * WIDTH) / width }
    const toggles = { ...TOGGLES, workers: show?.workers === true }
    const { space, columns, machines } = buildJobScene(createStillSceneInput(frame, config, box, toggles))
    return (
      <SceneThumbnail {...{ width, box }} scene={{ space }}>
        <g className={`${styles.figure} ${styles.thumbnail}`}>
          {machines && <MachinesFigure scene={machines} />}
          {columns && <JobFigure drawing={columns} toggles={TOGGLES} />}
        </g>
      </SceneThumbnail>
    )
  },
} satisfies LabThumbnail<MapReduceState, MapReduceConfig>
