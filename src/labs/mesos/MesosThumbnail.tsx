import type { MesosNodeState } from '../../protocols/mesos/state.ts'
import { createStillSceneInput } from '../../scene/sceneInput.ts'
import { SceneThumbnail } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { MesosFigure } from './components/MesosFigure.tsx'
import { OfferCards } from './components/OfferCards.tsx'
import { getMesosTogglesOfWorld } from './model/participants.ts'
import { buildMesosScene } from './scene.ts'
import type { MesosToggles } from './toggles.ts'

/** The figure is laid out this many times larger than the thumbnail, so that it keeps its three columns. */
const REDUCTION = 3

export default {
  lab: 'mesos',
  Drawing({ frame, config, width, height }) {
    const box = { width: width * REDUCTION, height: height * REDUCTION }
    const toggles = Object.fromEntries(getMesosTogglesOfWorld(frame).map(({ name, on }) => [name, on])) as MesosToggles
    const scene = buildMesosScene(createStillSceneInput(frame, config, box, toggles), { maxAgents: 4 })
    return (
      <SceneThumbnail {...{ width, box }} scene={{ space: scene.space }}>
        <MesosFigure scene={scene} />
        <OfferCards scene={scene} />
      </SceneThumbnail>
    )
  },
} satisfies LabThumbnail<MesosNodeState>
