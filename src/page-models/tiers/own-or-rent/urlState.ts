import { inclusiveIntegerRange, typedObjectKeys } from '../../../engine/text/collections.ts'
import { createUrlCodecFromFields, urlChoiceField } from '../../../engine/text/urlCodec.ts'
import type { CapacityPlan } from './costs.ts'
import {
  findLoadPresetName,
  LOAD_CHART_MAX_MACHINES,
  LOAD_PRESETS,
  type LoadProfile,
  periodOfLoadProfile,
} from './loadProfiles.ts'

export const OWN_OR_RENT_CHART_TITLES = {
  load: 'Load',
  even: 'Break-even',
  virtual: 'Virtualization',
  layers: 'Layers',
} as const

export interface OwnOrRentSettings extends CapacityPlan {
  /** The chart that the page shows as its main figure. */
  readonly show: keyof typeof OWN_OR_RENT_CHART_TITLES
}

export const MAX_HOURLY_PRICE_IN_CENTS = 20

/** Parses the name of a preset load, or the demand for each of 24 hours or 12 months, separated by dots. */
function parseLoad(text: string): LoadProfile | undefined {
  const name = typedObjectKeys(LOAD_PRESETS).find((item) => item === text)
  if (name !== undefined) return LOAD_PRESETS[name]
  if (!/^\d{1,3}(\.\d{1,3}){11,23}$/.test(text)) return undefined
  const load = text.split('.').map(Number)
  return load.length === periodOfLoadProfile(load).slots.length && Math.max(...load) <= LOAD_CHART_MAX_MACHINES
    ? load
    : undefined
}

const PRICES_ct = inclusiveIntegerRange(1, MAX_HOURLY_PRICE_IN_CENTS)

export const ownOrRentUrlCodec = createUrlCodecFromFields<OwnOrRentSettings>({
  load: { default: LOAD_PRESETS.sale, parse: parseLoad, format: (load) => findLoadPresetName(load) ?? load.join('.') },
  owned: urlChoiceField<CapacityPlan['owned']>(['peak', ...inclusiveIntegerRange(0, LOAD_CHART_MAX_MACHINES)], 'peak'),
  own_ct: urlChoiceField(PRICES_ct, 4),
  rent_ct: urlChoiceField(PRICES_ct, 10),
  show: urlChoiceField(typedObjectKeys(OWN_OR_RENT_CHART_TITLES), 'load'),
})
