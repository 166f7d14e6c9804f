import type { ComponentType } from 'react'
import type { Frame } from '../../../engine/record/frame.ts'

/**
 * The thumbnail of a core topic: a labeled drawing of one frame of a built-in scenario. The build draws it.
 * It uses SVG attributes instead of classes, so the home page loads no style sheet of a lab.
 */
export interface Cover {
  readonly scenario: string
  readonly step: number
  readonly Drawing: ComponentType<{ readonly frame: Frame<unknown> }>
}
