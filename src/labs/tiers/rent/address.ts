import { integersBetween, QueryParser, typedKeys } from '../../../ui/sheet/query.ts'
import type { Plan } from './costs.ts'
import { LOADS, type Load, MOST_MACHINES, nameOf, spanOf } from './loads.ts'

export const FIGURES = { load: 'Load', even: 'Break-even', layers: 'Layers' } as const

export interface Place extends Plan {
  /** The figure to show in presenter mode, which has space for only one. The normal page shows all of them. */
  readonly show: keyof typeof FIGURES
}

export const START: Place = { load: LOADS.sale, owned: 'peak', own_ct: 4, rent_ct: 10, show: 'load' }
export const DEAREST_ct = 20

/** Parses a preset's name, or 24 or 12 numbers separated by dots. */
function readLoad(text: string): Load | undefined {
  const name = typedKeys(LOADS).find((one) => one === text)
  if (name !== undefined) return LOADS[name]
  if (!/^\d{1,3}(\.\d{1,3}){11,23}$/.test(text)) return undefined
  const load = text.split('.').map(Number)
  return load.length === spanOf(load).slots.length && Math.max(...load) <= MOST_MACHINES ? load : undefined
}

export function readAddress(rest: string): { readonly place: Place; readonly faults: readonly string[] } {
  const query = new QueryParser(rest)
  const prices = integersBetween(1, DEAREST_ct)
  const place: Place = {
    load: query.read('load', readLoad) ?? START.load,
    owned: query.oneOf<Plan['owned']>('owned', ['peak', ...integersBetween(0, MOST_MACHINES)]) ?? START.owned,
    own_ct: query.oneOf('own_ct', prices) ?? START.own_ct,
    rent_ct: query.oneOf('rent_ct', prices) ?? START.rent_ct,
    show: query.oneOf('show', typedKeys(FIGURES)) ?? START.show,
  }
  return { place, faults: query.faults }
}

export const readPlace = (rest: string): Place => readAddress(rest).place

export const formatPlace = ({ load, owned, own_ct, rent_ct, show }: Place): string =>
  `load=${nameOf(load) ?? load.join('.')}&owned=${owned}&own_ct=${own_ct}&rent_ct=${rent_ct}&show=${show}`
