import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { createStillSceneInput } from '../../../scene/sceneInput.ts'
import { SceneThumbnail } from '../../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnailProps } from '../../lab.ts'
import { buildHdfsScene, type HdfsRacksScene } from '../scene.ts'
import { HdfsFigure } from './HdfsFigure.tsx'

/** In a smaller box, the client's card has no space for its file. */
const HEIGHT = 370
const PARTS = ['client', 'files', 'namenode', 'metadata', 'racks', 'highlight', 'pipeline', 'readPath']
const TOGGLES = Object.fromEntries(PARTS.map((name) => [name, true]))

export function HdfsThumbnail({ frame, config, width, height }: LabThumbnailProps<MapReduceState, MapReduceConfig>) {
  const box = { width: (width * HEIGHT) / height, height: HEIGHT }
  const scene = buildHdfsScene(createStillSceneInput(frame, config, box, TOGGLES)) as HdfsRacksScene
  return (
    <SceneThumbnail {...{ width, box, scene }}>
      <HdfsFigure scene={scene} />
    </SceneThumbnail>
  )
}
