import { useEffect } from 'react'
import { type MainMoveSelector, registerMainMoveSelector } from '../../store/player/mainMoves.ts'

/** Lets a figure choose what moves between key steps, for as long as the figure is on screen. */
export function useMainMoveSelector(selector: MainMoveSelector): void {
  useEffect(() => registerMainMoveSelector(selector), [selector])
}
