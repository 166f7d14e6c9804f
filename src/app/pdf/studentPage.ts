import type { PageGlyph } from './pageGlyphs.ts'
import type { PagePicture } from './pagePicture.ts'

/** All that students get of a page of the teacher's PDF. */
export interface StudentPage {
  readonly picture: PagePicture
  /** The text that can be read in the picture. */
  readonly glyphs: readonly PageGlyph[]
  /** Whether the heading from which the page's stop took its title cannot be read in the picture. */
  readonly hasHiddenTitle: boolean
}
