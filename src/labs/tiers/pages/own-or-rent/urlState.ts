import { integersBetween, QueryParser, typedKeys } from '../../../../ui/page/queryParser.ts'
import type { CapacityPlan } from './costs.ts'
import {
  findLoadPresetName,
  LOAD_PRESETS,
  type LoadProfile,
  MAX_LOAD_MACHINES,
  timeSpanOfLoad,
} from './loadProfiles.ts'

export const OWN_OR_RENT_CHARTS = { load: 'Load', even: 'Break-even', layers: 'Layers' } as const

export interface OwnOrRentSettings extends CapacityPlan {
  /** The figure to show in presenter mode, which has space for only one. The normal page shows all of them. */
  readonly show: keyof typeof OWN_OR_RENT_CHARTS
}

export const DEFAULT_OWN_OR_RENT: OwnOrRentSettings = {
  load: LOAD_PRESETS.sale,
  owned: 'peak',
  own_ct: 4,
  rent_ct: 10,
  show: 'load',
}
export const MAX_HOURLY_PRICE_ct = 20

/** Parses a preset's name, or 24 or 12 numbers separated by dots. */
function parseLoad(text: string): LoadProfile | undefined {
  const name = typedKeys(LOAD_PRESETS).find((item) => item === text)
  if (name !== undefined) return LOAD_PRESETS[name]
  if (!/^\d{1,3}(\.\d{1,3}){11,23}$/.test(text)) return undefined
  const load = text.split('.').map(Number)
  return load.length === timeSpanOfLoad(load).slots.length && Math.max(...load) <= MAX_LOAD_MACHINES ? load : undefined
}

export function parseOwnOrRentUrl(rest: string): {
  readonly place: OwnOrRentSettings
  readonly faults: readonly string[]
} {
  const query = new QueryParser(rest)
  const prices = integersBetween(1, MAX_HOURLY_PRICE_ct)
  const settings: OwnOrRentSettings = {
    load: query.read('load', parseLoad) ?? DEFAULT_OWN_OR_RENT.load,
    owned:
      query.oneOf<CapacityPlan['owned']>('owned', ['peak', ...integersBetween(0, MAX_LOAD_MACHINES)]) ??
      DEFAULT_OWN_OR_RENT.owned,
    own_ct: query.oneOf('own_ct', prices) ?? DEFAULT_OWN_OR_RENT.own_ct,
    rent_ct: query.oneOf('rent_ct', prices) ?? DEFAULT_OWN_OR_RENT.rent_ct,
    show: query.oneOf('show', typedKeys(OWN_OR_RENT_CHARTS)) ?? DEFAULT_OWN_OR_RENT.show,
  }
  return { place: settings, faults: query.faults }
}

export const ownOrRentSettingsFromUrl = (rest: string): OwnOrRentSettings => parseOwnOrRentUrl(rest).place

export const formatOwnOrRentUrl = ({ load, owned, own_ct, rent_ct, show }: OwnOrRentSettings): string =>
  `load=${findLoadPresetName(load) ?? load.join('.')}&owned=${owned}&own_ct=${own_ct}&rent_ct=${rent_ct}&show=${show}`
