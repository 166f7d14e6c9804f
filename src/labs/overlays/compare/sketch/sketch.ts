import type { Id } from '../../../../protocols/dht/identifiers.ts'
import type { Curve, Point } from '../../../../scene/geometry.ts'
import type { Size } from '../../../../ui/useSize.ts'
import type { Leg, Trip } from '../race.ts'

export interface Shape {
  readonly kind: 'band' | 'line' | 'mesh' | 'cell' | 'chosen' | 'owned' | 'keyWay' | 'key' | 'dot' | 'vacant' | 'cross'
  readonly path: string
}

export interface Word {
  readonly kind: 'plain' | 'failed' | 'digit' | 'keyDigit'
  readonly text: string
  readonly at: Point
  readonly anchor?: 'end'
}

/** A node that the lookup has come to. */
export interface Pill extends Size {
  readonly id: Id
  readonly at: Point
}

export interface Arrow {
  readonly leg: Leg
  /** Several where it leaves CAN's square and comes in again. */
  readonly curves: readonly Curve[]
}

/** The picture of a column, from the ground up. */
export interface Sketch {
  readonly shapes: readonly Shape[]
  readonly arrows: readonly Arrow[]
  readonly words: readonly Word[]
  readonly pills: readonly Pill[]
}

/** `isNamed`: every node has its number in the picture. */
export type Sketcher = (trip: Trip, step: number, size: Size, isNamed: boolean) => Sketch
