import type { RaftConfig } from '../../../protocols/raft/config.ts'
import type { RaftNodeState } from '../../../protocols/raft/state.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { PartitionOutlines } from '../../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useScene } from '../../../ui/stage/useScene.ts'
import { useSceneInput } from '../../../ui/stage/useSceneInput.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { RAFT_TOGGLES } from '../model/toggles.ts'
import { buildRaftScene } from '../scene.ts'
import { useRaftRun } from '../typedRun.ts'
import { getRaftNodeMenuItems } from './menuItems.ts'
import { RaftActionBar } from './RaftActionBar.tsx'
import { RaftFigure } from './RaftFigure.tsx'
import { RaftTableView } from './RaftTableView.tsx'

/** The Raft figure, which shows each server beside its log. */
export function RaftStage() {
  const opened = useRaftRun()
  return opened && <Stage opened={opened} />
}

function Stage({ opened }: { opened: LoadedRun<RaftNodeState, RaftConfig> }) {
  const stage = useStage(RAFT_TOGGLES)
  const input = useSceneInput(opened, stage)
  const scene = useScene(stage, buildRaftScene, input)
  const { frame, config } = input
  return (
    <StageFigure
      stage={stage}
      space={scene.space}
      subject={frame.featuredMessages && 'message'}
      label={`Servers ${config.servers.join(', ')} with their logs`}
      ids={frame.addresses}
      overlay={scene.needsOutlines && <PartitionOutlines stage={stage} frame={frame} />}
      menuOf={(name) => getRaftNodeMenuItems(name, scene.model)}
      staticShapes={<RaftFigure scene={scene} />}
      messages={scene.messages}
      tableView={<RaftTableView model={scene.model} />}
      actions={<RaftActionBar model={scene.model} />}
    />
  )
}
