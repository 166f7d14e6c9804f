import type { MesosNodeState } from '../../protocols/mesos/state.ts'
import { SvgGroupWithHiddenText } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail, LabThumbnailProps } from '../lab.ts'
import { MesosFigure } from './components/MesosFigure.tsx'
import { buildMesosShapes } from './layout/shapes.ts'
import { layOutMesosStage } from './layout/stageLayout.ts'
import { getMesosAgentsAndFrameworks, getMesosTogglesOfWorld } from './model/participants.ts'
import { getMesosStepFocus } from './model/stepFocus.ts'
import type { MesosToggles } from './toggles.ts'

/** The number of agents that fit in a thumbnail. */
const MAX_AGENTS = 4
/** The figure is laid out this many times larger than the thumbnail, so that it keeps its three columns. */
const REDUCTION = 3

/** The lab's figure at a small size, without text. */
function MesosThumbnail({ frame, width, height }: LabThumbnailProps<MesosNodeState>) {
  const nodes = getMesosAgentsAndFrameworks(frame)
  const size = { width: width * REDUCTION, height: height * REDUCTION }
  const layout = layOutMesosStage({ ...nodes, agents: nodes.agents.slice(0, MAX_AGENTS) }, size, 1)
  const toggles = Object.fromEntries(getMesosTogglesOfWorld(frame).map(({ name, on }) => [name, on])) as MesosToggles
  const shapes = buildMesosShapes(frame, getMesosStepFocus(frame), layout, undefined, toggles)
  return (
    <SvgGroupWithHiddenText>
      <g transform={`scale(${1 / REDUCTION})`}>
        <MesosFigure shapes={shapes} layout={layout} />
      </g>
    </SvgGroupWithHiddenText>
  )
}

export default { lab: 'mesos', Drawing: MesosThumbnail } satisfies LabThumbnail<MesosNodeState>
