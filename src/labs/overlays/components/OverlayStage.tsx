import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { OverlayConfig } from '../../../protocols/overlays/config.ts'
import { OVERLAYS_BY_NAME } from '../../../protocols/overlays/overlaysByName.ts'
import type { OverlayNodeState } from '../../../protocols/overlays/peer.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
import { PartitionOutlines } from '../../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useOutcomeMoment } from '../../../ui/stage/useOutcomeMoment.ts'
import { useScene } from '../../../ui/stage/useScene.ts'
import { useSceneInput } from '../../../ui/stage/useSceneInput.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { findOverlayNodeAt } from '../layout/overlayLayout.ts'
import { FIGURE_TOGGLES_BY_DHT } from '../model/toggles.ts'
import { buildOverlayScene } from '../scene.ts'
import { useOverlayRun } from '../typedRun.ts'
import { getOverlayNodeMenuItems } from './nodeMenuItems.ts'
import { OverlayActionBar } from './OverlayActionBar.tsx'
import { OverlayFigure, OverlayPanels } from './OverlayFigure.tsx'
import { OverlayTableView } from './OverlayTableView.tsx'

/** The figure of the current overlay, with its action bar. */
export function OverlayStage() {
  const opened = useOverlayRun()
  return opened && <Stage opened={opened} />
}

function Stage({ opened }: { opened: LoadedRun<OverlayNodeState, OverlayConfig> }) {
  const { overlay } = opened.scenario.config
  const [frame, moment] = useOutcomeMoment(opened)
  const stage = useStage(FIGURE_TOGGLES_BY_DHT[overlay])
  const input = useSceneInput(opened, stage, frame)
  const scene = useScene(stage, buildOverlayScene, input)
  const { picture } = scene
  const { ids, focusedNode } = picture
  return (
    <StageFigure
      stage={{ ...stage, selected: focusedNode }}
      label={`${OVERLAYS_BY_NAME[overlay].title} network with ${formatCountWithSeparators(ids.length, 'node')}`}
      ids={ids}
      overlay={<PartitionOutlines stage={stage} frame={frame} />}
      menuOf={(id) => getOverlayNodeMenuItems(id as DhtId, opened.frame)}
      moment={moment}
      space={scene.space}
      nodeUnder={(point) => {
        const id = stage.toggles.table ? undefined : findOverlayNodeAt(scene.plan, point)
        return ids.find((item) => item === id)
      }}
      staticShapes={
        <g style={{ fontVariantLigatures: 'no-contextual' }} data-key-object>
          <OverlayFigure {...scene}>
            <OverlayPanels {...scene} />
          </OverlayFigure>
        </g>
      }
      messages={scene.messages}
      tableView={<OverlayTableView model={picture} />}
      actions={<OverlayActionBar model={picture} />}
    />
  )
}
