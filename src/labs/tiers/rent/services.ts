export const LAYER_LABELS = {
  app: 'app',
  platform: 'platform',
  hostOs: 'operating system',
  guestOs: 'OS',
  hypervisor: 'hypervisor',
  hardware: 'hardware',
} as const

export type Layer = keyof typeof LAYER_LABELS

/** A model for running software, such as IaaS or PaaS. */
export interface Service {
  readonly name: string
  readonly example: string
  /** The layers from top to bottom. */
  readonly layers: readonly Layer[]
  /** The number of top layers that the user manages. The provider manages the others. */
  readonly yours: number
}

const VIRTUAL: readonly Layer[] = ['app', 'guestOs', 'hypervisor', 'hardware']
const PLATFORM: readonly Layer[] = ['app', 'platform', 'guestOs', 'hypervisor', 'hardware']

/** The examples come from the slides. */
export const SERVICES: readonly Service[] = [
  {
    name: 'Traditional',
    example: 'Your data center',
    layers: ['app', 'hostOs', 'hardware'],
    yours: 3,
  },
  { name: 'Virtualized', example: 'Your data center', layers: VIRTUAL, yours: 4 },
  { name: 'Infrastructure as a service', example: 'IaaS: Amazon EC2', layers: VIRTUAL, yours: 2 },
  { name: 'Platform as a service', example: 'PaaS: Google App Engine', layers: PLATFORM, yours: 1 },
  { name: 'Software as a service', example: 'SaaS: Gmail, Salesforce', layers: PLATFORM, yours: 0 },
]

/** Whether one machine runs several instances of this layer side by side. */
export const isSeveral = (layer: Layer): boolean => layer === 'app' || layer === 'guestOs'

const formatLayers = (layers: readonly Layer[]): string =>
  layers.map((layer) => LAYER_LABELS[layer]).join(', ') || 'nothing'

export const yoursText = ({ layers, yours }: Service): string => formatLayers(layers.slice(0, yours))
export const providedText = ({ layers, yours }: Service): string => formatLayers(layers.slice(yours))
