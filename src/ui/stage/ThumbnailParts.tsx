import { createContext, type ReactNode, use } from 'react'
import { type FigureSpace, type Size, toSvgTransform } from '../../scene/graphics/figureSpace.ts'
import type { MessageDrawingModel } from '../../scene/graphics/messagePlacement.ts'
import { type MessageTravelPath, pointOnTravelPath, travelPathToSvg } from '../../scene/graphics/travelPath.ts'
import { IsFigureTextVisibleContext } from '../marks/FigureText.tsx'
import styles from './ThumbnailParts.module.css'

/** Set for a thumbnail that fills the screen. */
export const IsLargeThumbnailContext = createContext(false)

/** Hides the text of a figure, which would be unreadable at thumbnail size. */
export function SvgGroupWithHiddenText({ children }: { children: ReactNode }) {
  if (use(IsLargeThumbnailContext)) return children
  return (
    <g className={styles.wordless}>
      <IsFigureTextVisibleContext value={false}>{children}</IsFigureTextVisibleContext>
    </g>
  )
}

interface ThumbnailMessagesProps {
  zoom?: number
  messages: readonly Pick<MessageDrawingModel<MessageTravelPath>, 'id' | 'curve' | 'rest'>[]
}

interface SceneThumbnailProps {
  width: number
  /** The box for which the scene was built. It is scaled down to the thumbnail's size. */
  box: Size
  scene: { readonly space: FigureSpace; readonly messages?: ThumbnailMessagesProps['messages'] | undefined }
  children: ReactNode
}

/** Draws the shapes of a scene without text, and its messages as dots. */
export function SceneThumbnail({ width, box, scene: { space, messages = [] }, children }: SceneThumbnailProps) {
  const zoom = width / box.width
  return (
    <g transform={`scale(${zoom}) ${toSvgTransform(space)}`}>
      <SvgGroupWithHiddenText>{children}</SvgGroupWithHiddenText>
      <ThumbnailMessages messages={messages} zoom={Math.min(1, 1.5 * zoom * space.zoom)} />
    </g>
  )
}

/** Draws each message of a thumbnail as a dot on its path. */
export function ThumbnailMessages({ messages, zoom = 1 }: ThumbnailMessagesProps) {
  return messages.map(({ id, curve, rest }) => {
    const at = pointOnTravelPath(curve, rest)
    return (
      <g key={id}>
        <path className={styles.path} d={travelPathToSvg(curve)} markerEnd="url(#head-message)" />
        <circle className={styles.message} cx={at.x} cy={at.y} r={6 / zoom} />
      </g>
    )
  })
}
