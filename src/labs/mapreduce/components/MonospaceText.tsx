import type { ReactNode } from 'react'
import type { KeyValuePair } from '../../../protocols/mapreduce/state.ts'
import { punctuationLetterOffsets } from '../layout/text/flowTokens.ts'
import ink from './textStyles.module.css'

interface MonospaceTextProps {
  text: string
  x: number
  y: number
  size: number
  className: string | undefined
  children?: ReactNode
}

/** Monospaced text with narrow punctuation. `children` may color the same characters as `text`. */
export function MonospaceText({ text, x, y, size, className, children = text }: MonospaceTextProps) {
  return (
    <text className={className} x={x} y={y} dx={punctuationLetterOffsets(text, size)} fontSize={size}>
      {children}
    </text>
  )
}

/** The characters of `formatKeyValuePair`, with the key and the value in their own colors. */
export function KeyValuePairSpans({ pair: [key, value] }: { pair: KeyValuePair }) {
  return (
    <>
      {'("'}
      <tspan className={ink.data}>{key}</tspan>
      {'", '}
      <tspan className={ink.count}>{value}</tspan>
      {')'}
    </>
  )
}
