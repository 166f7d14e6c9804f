import type { ReactNode } from 'react'
import type { KeyValuePair } from '../../../protocols/mapreduce/state.ts'
import { formatPairValue, quotationMarkForKey } from '../../../protocols/mapreduce/text/phrases.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { svgDxToNarrowPunctuation } from '../layout/text/flowTokens.ts'
import ink from './textStyles.module.css'

interface MonospaceTextProps extends Point {
  text: string
  size: number
  className: string | undefined
  children?: ReactNode
}

/**
 * Monospaced text with narrow punctuation. `text` determines the spacing. To color parts of the text, pass the same
 * characters as `children`, wrapped in `tspan` elements.
 */
export function MonospaceText({ text, size, children = text, ...attributes }: MonospaceTextProps) {
  return (
    <text {...attributes} dx={svgDxToNarrowPunctuation(text, size)} fontSize={size}>
      {children}
    </text>
  )
}

/**
 * Draws a pair such as ("rose", 1) with the key and the value in different colors. The characters are the same as those
 * of `formatKeyValuePair`.
 */
export function KeyValuePairSpans({ pair: [key, value] }: { pair: KeyValuePair }) {
  return (
    <>
      {`(${quotationMarkForKey(key)}`}
      <tspan className={ink.data}>{key}</tspan>
      {`${quotationMarkForKey(key)}, `}
      <tspan className={ink.count}>{formatPairValue(value)}</tspan>
      {')'}
    </>
  )
}
