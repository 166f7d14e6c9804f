import { useEffect, useMemo } from 'react'
import type { InkStroke } from '../../loading/stored/readInk.ts'
import {
  canUndoInk,
  hasInkInDocument,
  type InkLocation,
  readStrokes,
  useInkVersion,
  watchInkOfOtherWindows,
} from './inkStorage.ts'

export interface ScreenInk {
  readonly strokes: readonly InkStroke[]
  readonly canUndo: boolean
  /** Whether any screen of the same lecture or run has ink. */
  readonly isInDocument: boolean
}

const NO_INK: ScreenInk = { strokes: [], canUndo: false, isInDocument: false }

export function useScreenInk(location: InkLocation | undefined): ScreenInk {
  const version = useInkVersion()
  useEffect(watchInkOfOtherWindows, [])
  return useMemo(
    () =>
      location
        ? {
            version,
            strokes: readStrokes(location),
            canUndo: canUndoInk(location),
            isInDocument: hasInkInDocument(location),
          }
        : NO_INK,
    [location, version],
  )
}
