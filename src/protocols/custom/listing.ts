import type { PseudocodeProcedure } from '../../engine/run/protocol.ts'
import { createListingFromUserJavaScript } from '../sourceListing.ts'

/** Returns the id that the code listing uses for a line of the user's module. Lines are numbered from 1. */
export const customSourceLineId = (line: number): string => `protocol.${line}`

/** Returns the id of a line in the module's `pseudocode`. */
export const customPseudocodeLineId = (name: string): string => `pseudocode.${name}`

export const isCustomSourceLine = (id: string | undefined): id is string => id?.startsWith('protocol.') === true

export const customSourceLineNumber = (id: string): number => Number(id.split('.')[1])

/** The listing is the user's whole module, because a handler may call functions that are defined anywhere in it. */
export const createCustomCodeListing = (source: string): PseudocodeProcedure[] =>
  createListingFromUserJavaScript('protocol', source)
