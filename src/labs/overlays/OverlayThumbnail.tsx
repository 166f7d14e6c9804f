import type { OverlayNodeState } from '../../protocols/overlays/peer.ts'
import { padRect } from '../../scene/graphics/geometry.ts'
import { createStillSceneInput } from '../../scene/sceneInput.ts'
import { SvgGroupWithHiddenText, ThumbnailMessages } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { OverlayFigure } from './components/OverlayFigure.tsx'
import { buildOverlayScene } from './scene.ts'

const BOX = { width: 780, height: 360 }
const TOGGLES = { contacts: true, keys: true, route: true, messages: true }

export default {
  lab: 'overlays',
  Drawing({ frame, config, width, height }) {
    const scene = buildOverlayScene(createStillSceneInput(frame, config, BOX, TOGGLES))
    // The thumbnail hides all text, so it leaves out the panels and the circles of the hop numbers.
    const crop = padRect(scene.plan.figure, 16)
    return (
      <svg
        width={width}
        height={height}
        viewBox={`${crop.x} ${crop.y} ${crop.width} ${crop.height}`}
        aria-hidden="true"
      >
        <SvgGroupWithHiddenText>
          <OverlayFigure {...scene} hops={scene.hops.map((hop) => ({ ...hop, at: undefined }))} />
        </SvgGroupWithHiddenText>
        <ThumbnailMessages messages={scene.messages.filter(({ tone }) => tone === 'told')} zoom={0.6} />
      </svg>
    )
  },
} satisfies LabThumbnail<OverlayNodeState>
