import type { CombinedSystemsConfig } from '../../protocols/stack/config.ts'
import { createStillSceneInput } from '../../scene/sceneInput.ts'
import { SceneThumbnail } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { StackMachineColumns } from './components/StackMachineColumns.tsx'
import { buildStackScene } from './scene.ts'

const HEIGHT = 190
/** The margins and the titles of the layers, which the thumbnail cuts off. */
const CROPPED = { width: 120, height: 8 }

export default {
  lab: 'stack',
  Drawing({ frame, config, width, height }) {
    const box = { width: (width * HEIGHT) / height, height: HEIGHT }
    const uncropped = { width: box.width + CROPPED.width, height: HEIGHT + CROPPED.height }
    const scene = buildStackScene(createStillSceneInput(frame, config, uncropped, { upkeep: false }))
    return (
      <SceneThumbnail {...{ width, box }} scene={{ space: { ...scene.space, origin: { x: -scene.plan.left, y: 0 } } }}>
        <StackMachineColumns {...scene} extent={{ tasks: 2, blocks: 3 }} />
      </SceneThumbnail>
    )
  },
} satisfies LabThumbnail<unknown, CombinedSystemsConfig>
