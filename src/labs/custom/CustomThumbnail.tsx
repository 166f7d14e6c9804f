import type { CustomConfig, CustomNodeState } from '../../protocols/custom/state.ts'
import { rectCenter } from '../../scene/graphics/geometry.ts'
import { TONES } from '../../scene/graphics/tones.ts'
import { createStillSceneInput } from '../../scene/sceneInput.ts'
import { SceneThumbnail } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { CustomNodeShape } from './components/CustomNodeShape.tsx'
import { paintNodeCard } from './components/cardParts.tsx'
import { buildCustomProtocolScene } from './scene.ts'

const BOX_WIDTH = 640
const MAX_BARS = 3

export default {
  lab: 'custom',
  Drawing({ frame, config, width, height }) {
    const box = { width: BOX_WIDTH, height: (height * BOX_WIDTH) / width }
    const scene = buildCustomProtocolScene(createStillSceneInput(frame, config, box, {}))
    return (
      <SceneThumbnail {...{ width, box, scene }}>
        {scene.nodes.map(({ box, card }) => {
          const rect = box.card
          if (!rect) return <CustomNodeShape key={box.node} box={box} card={card} />
          const fields = card.fields.slice(0, MAX_BARS)
          return (
            <g key={box.node}>
              <rect {...rect} rx={8} {...paintNodeCard(card)} />
              {/* A thumbnail has no text, so each field is drawn as a bar. */}
              {fields.map(({ name, value, oldValue }, row) => (
                <rect
                  key={name}
                  fill={oldValue === undefined ? TONES.faint.line : 'var(--chg)'}
                  x={rect.x + 16}
                  y={rectCenter(rect).y + 18 * (row - fields.length / 2) + 4}
                  width={Math.min(rect.width - 32, 8 * (name.length + value.length))}
                  height={10}
                  rx={5}
                />
              ))}
            </g>
          )
        })}
      </SceneThumbnail>
    )
  },
} satisfies LabThumbnail<CustomNodeState, CustomConfig>
