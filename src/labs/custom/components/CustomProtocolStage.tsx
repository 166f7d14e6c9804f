import { useMemo } from 'react'
import { convertMessagesToScreenPixels } from '../../../scene/graphics/messagePlacement.ts'
import { type FigureSizingRule, useSpaceAvailableToFigure } from '../../../ui/stage/fitFigureIntoStage.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useStage } from '../../../ui/stage/useStage.ts'
import { layOutCustomProtocolFigure } from '../layout/customLayout.ts'
import { layOutCustomProtocolMessages } from '../layout/messageLayout.ts'
import { collectNodeCardContents } from '../model/cardSamples.ts'
import { type CustomProtocolViewModel, useCustomProtocolViewModel } from '../model/useCustomProtocolViewModel.ts'
import { CustomProtocolActionBar } from './CustomProtocolActionBar.tsx'
import { CustomProtocolFigure } from './CustomProtocolFigure.tsx'
import { CustomProtocolTableView } from './CustomProtocolTableView.tsx'
import styles from './figure.module.css'
import { buildCustomProtocolNodeMenu } from './nodeMenu.ts'

const NO_TOGGLES = [] as const

const SIZING: FigureSizingRule = () => ({
  normal: { maxZoom: 1.4, width: 880, height: 440 },
  presenter: { maxZoom: 2.2, width: 820, height: 340 },
  top: 6,
  minHeight: 150,
})

/** The figure of a user's protocol: the nodes, a card with the state of each node, and the messages in flight. */
export function CustomProtocolStage() {
  const model = useCustomProtocolViewModel()
  return model && <Stage model={model} />
}

function Stage({ model }: { model: CustomProtocolViewModel }) {
  const { frame, module, recording, length, formatLabel } = model
  const stage = useStage(NO_TOGGLES)
  const space = useSpaceAvailableToFigure(stage, SIZING)
  const samples = useMemo(() => collectNodeCardContents(recording, length, module), [recording, length, module])
  const layout = useMemo(() => layOutCustomProtocolFigure(samples, space.width, space.height), [samples, space])
  const messages = useMemo(
    () =>
      convertMessagesToScreenPixels(layOutCustomProtocolMessages(frame, layout, formatLabel), space.zoom, space.origin),
    [frame, layout, formatLabel, space],
  )
  return (
    <StageFigure
      stage={stage}
      label={`Nodes ${module.nodes.join(', ')} with their state`}
      ids={module.nodes}
      menuOf={(node) => buildCustomProtocolNodeMenu(String(node), model)}
      staticShapes={
        <g className={styles.figure} transform={space.transform} data-key-object>
          <CustomProtocolFigure model={model} layout={layout} stage={stage} />
        </g>
      }
      messages={messages}
      zoom={space.zoom}
      tableView={<CustomProtocolTableView model={model} />}
      actions={<CustomProtocolActionBar model={model} />}
    />
  )
}
