import type { ChordConfig } from '../../protocols/chord/config.ts'
import type { ChordState } from '../../protocols/chord/messages.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { createStillSceneInput } from '../../scene/sceneInput.ts'
import { SceneThumbnail } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { RingFigure } from './components/ring/RingFigure.tsx'
import { layOutRingNodes } from './layout/nodeShapes.ts'
import type { ChordStageToggleValues } from './model/ringToggles.ts'
import { buildChordScene } from './scene.ts'

/** The box is too low for cards or a panel. */
const HEIGHT = 240
/** For a larger ring, the thumbnail shows an evenly spaced sample of the nodes, without keys and key ranges. */
const MAX_NODES = 64

export default {
  lab: 'chord',
  Drawing({ frame, config, width, height }) {
    const stride = Math.ceil(frame.addresses.length / MAX_NODES)
    const box = { width: (width * HEIGHT) / height, height: HEIGHT }
    const toggles = { neighbors: true, messages: true, keys: stride === 1, ownership: stride === 1 }
    // Machine letters and replicas would be too small to see.
    const plain = { ...config, virtualNodes: 1, replicas: 1 }
    const { space, shapes, focus } = buildChordScene(
      createStillSceneInput(frame, plain, box, toggles as ChordStageToggleValues),
    )
    const visible = shapes.viewport.visible.filter((index) => index % stride === 0)
    const viewport = { ...shapes.viewport, visible, usesCanvas: false }
    const nodes = layOutRingNodes(viewport, new Set(focus.nodes as DhtId[]))
    return (
      <SceneThumbnail {...{ width, box }} scene={{ space, messages: shapes.messages }}>
        <RingFigure marks={{ ...shapes, viewport, nodes, captions: [] }} />
      </SceneThumbnail>
    )
  },
} satisfies LabThumbnail<ChordState, ChordConfig>
