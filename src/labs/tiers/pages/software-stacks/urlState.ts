import { QueryParser } from '../../../../ui/page/queryParser.ts'
import type { StackComponentSelection } from './dependencies.ts'
import { BIG_DATA_COMPONENTS, type BigDataComponent, findBigDataComponent } from './stackComponents.ts'

function parseComponents(text: string): readonly BigDataComponent[] | undefined {
  const ids = text.split('.', BIG_DATA_COMPONENTS.length)
  return ids.every(findBigDataComponent) ? BIG_DATA_COMPONENTS.filter(({ id }) => ids.includes(id)) : undefined
}

/** Parses URL state such as `part=spark&without=mesos.s3`. */
export function parseSoftwareStacksUrl(rest: string): {
  readonly place: StackComponentSelection
  readonly faults: readonly string[]
} {
  const query = new QueryParser(rest)
  const part = query.read('part', findBigDataComponent) ?? (findBigDataComponent('mr') as BigDataComponent)
  return { place: { part, without: query.read('without', parseComponents) ?? [] }, faults: query.faults }
}

export const stackSelectionFromUrl = (rest: string): StackComponentSelection => parseSoftwareStacksUrl(rest).place

export const formatSoftwareStacksUrl = ({ part, without }: StackComponentSelection): string =>
  `part=${part.id}${without.length > 0 ? `&without=${without.map(({ id }) => id).join('.')}` : ''}`
