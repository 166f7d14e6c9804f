import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useScene } from '../../../ui/stage/useScene.ts'
import { useSceneInput } from '../../../ui/stage/useSceneInput.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { type CustomProtocolViewModel, useCustomProtocolViewModel } from '../model/useCustomProtocolViewModel.ts'
import { buildCustomProtocolScene } from '../scene.ts'
import { CustomProtocolActionBar } from './CustomProtocolActionBar.tsx'
import { CustomProtocolFigure } from './CustomProtocolFigure.tsx'
import { CustomProtocolTableView } from './CustomProtocolTableView.tsx'
import styles from './figure.module.css'
import { buildCustomProtocolNodeMenu } from './nodeMenu.ts'

const NO_TOGGLES = [] as const

/** The figure of a user's protocol: the nodes, a card with the state of each node, and the messages in flight. */
export function CustomProtocolStage() {
  const model = useCustomProtocolViewModel()
  return model && <Stage model={model} />
}

function Stage({ model }: { model: CustomProtocolViewModel }) {
  const { module, violatedInvariants } = model
  const stage = useStage(NO_TOGGLES)
  const input = useSceneInput(model, stage)
  const scene = useScene(stage, buildCustomProtocolScene, input, violatedInvariants)
  return (
    <StageFigure
      stage={stage}
      label={`Nodes ${module.nodes.join(', ')} with their state`}
      ids={module.nodes}
      menuOf={(node) => buildCustomProtocolNodeMenu(String(node), model)}
      staticShapes={
        <g className={styles.figure} data-key-object>
          <CustomProtocolFigure {...scene} />
        </g>
      }
      messages={scene.messages}
      space={scene.space}
      tableView={<CustomProtocolTableView model={model} />}
      actions={<CustomProtocolActionBar model={model} />}
    />
  )
}
