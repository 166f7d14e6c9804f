import { idsOfItems } from '../../../engine/text/collections.ts'
import { createUrlCodecFromFields } from '../../../engine/text/urlCodec.ts'
import type { SelectedAndRemovedComponents } from './dependencies.ts'
import { BIG_DATA_COMPONENTS, type BigDataComponent, findBigDataComponent } from './stackComponents.ts'

function parseComponents(text: string): readonly BigDataComponent[] | undefined {
  const ids = text.split('.', BIG_DATA_COMPONENTS.length)
  return ids.every(findBigDataComponent) ? BIG_DATA_COMPONENTS.filter(({ id }) => ids.includes(id)) : undefined
}

/** URL state such as `part=spark&without=mesos.s3`. */
export const softwareStacksUrlCodec = createUrlCodecFromFields<SelectedAndRemovedComponents>({
  part: {
    default: findBigDataComponent('mr') as BigDataComponent,
    parse: findBigDataComponent,
    format: ({ id }) => id,
  },
  without: { default: [], parse: parseComponents, format: (parts) => idsOfItems(parts).join('.') || undefined },
})
