import { useMemo } from 'react'
import { convertMessagesToScreenPixels } from '../../../scene/graphics/messagePlacement.ts'
import { useSteppingMode, useTargetKeyStep } from '../../../store/player/player.ts'
import { type FigureSizingRule, useSpaceAvailableToFigure } from '../../../ui/stage/fitFigureIntoStage.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useStage } from '../../../ui/stage/useStage.ts'
import { layOutCustomProtocolFigure } from '../layout/customLayout.ts'
import { layOutCustomProtocolMessages } from '../layout/messageLayout.ts'
import { layOutCustomStepMarks } from '../layout/stepMarks.ts'
import { collectNodeCardContents } from '../model/cardSamples.ts'
import { describeCustomMessage } from '../model/messageText.ts'
import { type CustomProtocolViewModel, useCustomProtocolViewModel } from '../model/useCustomProtocolViewModel.ts'
import { CustomProtocolActionBar } from './CustomProtocolActionBar.tsx'
import { CustomProtocolFigure } from './CustomProtocolFigure.tsx'
import { CustomProtocolTableView } from './CustomProtocolTableView.tsx'
import styles from './figure.module.css'
import { buildCustomProtocolNodeMenu } from './nodeMenu.ts'

const NO_TOGGLES = [] as const

const SIZING: FigureSizingRule = () => ({
  normal: { maxZoom: 1.4, width: 830, height: 480 },
  presenter: { maxZoom: 2.2, width: 820, height: 340 },
  top: 14,
  bottom: 4,
  minHeight: 150,
})

/** The figure of a user's protocol: the nodes, a card with the state of each node, and the messages in flight. */
export function CustomProtocolStage() {
  const model = useCustomProtocolViewModel()
  return model && <Stage model={model} />
}

function Stage({ model }: { model: CustomProtocolViewModel }) {
  const { frame, module, presented, recording, length, cards } = model
  const stage = useStage(NO_TOGGLES)
  const space = useSpaceAvailableToFigure(stage, SIZING)
  const samples = useMemo(() => collectNodeCardContents(recording, length, presented), [recording, length, presented])
  const layout = useMemo(
    () => layOutCustomProtocolFigure(samples, space.width, space.height, presented.view.sets !== undefined),
    [samples, space, presented],
  )
  // Between key steps, the messages travel. Only a key step draws the messages that caused it.
  const isBetweenKeySteps = (useTargetKeyStep() ?? frame.cursor) !== frame.cursor
  const isKeyStep = useSteppingMode() === 'keySteps' && !isBetweenKeySteps
  const marks = useMemo(
    () => layOutCustomStepMarks(frame, presented, cards, layout, isKeyStep),
    [frame, presented, cards, layout, isKeyStep],
  )
  const messages = useMemo(() => {
    const placed = layOutCustomProtocolMessages(
      frame,
      layout,
      (record) => describeCustomMessage(presented, record),
      marks.arrivals,
    )
    return convertMessagesToScreenPixels(placed, space.zoom, space.origin)
  }, [frame, layout, presented, marks, space])
  return (
    <StageFigure
      stage={stage}
      label={`Nodes ${module.nodes.join(', ')} with their state`}
      ids={module.nodes}
      menuOf={(node) => buildCustomProtocolNodeMenu(String(node), model)}
      staticShapes={
        <g className={styles.figure} transform={space.transform} data-key-object>
          <CustomProtocolFigure model={model} layout={layout} marks={marks} stage={stage} />
        </g>
      }
      messages={messages}
      zoom={space.zoom}
      tableView={<CustomProtocolTableView model={model} />}
      actions={<CustomProtocolActionBar model={model} />}
    />
  )
}
