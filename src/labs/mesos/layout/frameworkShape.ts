import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { FrameworkStyle } from '../model/frameworkStyle.ts'
import type { FrameworkTaskLine } from '../model/taskLines.ts'
import type { MesosNodeAppearance } from './agentShapes.ts'

export interface FrameworkShape extends MesosNodeAppearance {
  readonly identity: FrameworkStyle
  readonly box: PixelRect
  /** The height of the title and of each line below it. */
  readonly lineHeight: number
  readonly lines: readonly FrameworkTaskLine[]
  /** The value by which the master ranks the framework, from the longest version to the shortest. */
  readonly share: readonly string[]
  /** Takes the place of a hidden share if the card is too low for `lines`. */
  readonly waiting: readonly string[] | undefined
  readonly hasShareChanged: boolean
  /** Whether the framework has received an offer and has not answered it yet. */
  readonly holdsOffer: boolean
}
