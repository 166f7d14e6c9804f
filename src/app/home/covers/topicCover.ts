import type { ComponentType } from 'react'
import type { Frame } from '../../../engine/record/frame.ts'

/**
 * The thumbnail of a core topic: a labeled drawing of one frame of a built-in scenario, rendered at build time. It uses
 * SVG attributes instead of classes, so the home page does not load any lab's style sheet.
 */
export interface TopicThumbnail {
  readonly scenario: string
  readonly step: number
  readonly Drawing: ComponentType<{ readonly frame: Frame }>
}
