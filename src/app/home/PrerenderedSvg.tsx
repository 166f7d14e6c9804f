import type { SVGProps } from 'react'
import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import { RUN_THUMBNAIL_SIZE } from './thumbnailData.ts'

interface Props extends SVGProps<SVGSVGElement> {
  /** The content of the SVG element, which the build has rendered. Never pass user input. */
  readonly markup: string
  /** The size at which the build rendered the markup. */
  readonly size?: ElementSize
}

/** Shows a thumbnail that was drawn at build time. */
export function PrerenderedSvg({ markup, size = RUN_THUMBNAIL_SIZE, ...attributes }: Props) {
  return (
    <svg
      {...attributes}
      viewBox={`0 0 ${size.width} ${size.height}`}
      aria-hidden="true"
      // biome-ignore lint/security/noDangerouslySetInnerHtml: the build generates this markup, and it contains no user input
      dangerouslySetInnerHTML={{ __html: markup }}
    />
  )
}
