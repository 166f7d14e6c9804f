export const CLOUD_SERVICE_LAYER_LABELS = {
  app: 'app',
  platform: 'platform',
  hostOs: 'operating system',
  guestOs: 'OS',
  hypervisor: 'hypervisor',
  hardware: 'hardware',
} as const

export type CloudServiceLayer = keyof typeof CLOUD_SERVICE_LAYER_LABELS

/** A model for running software, such as IaaS or PaaS. */
export interface CloudServiceModel {
  readonly name: string
  readonly example: string
  /** The layers from top to bottom. */
  readonly layers: readonly CloudServiceLayer[]
  /** The number of top layers that the user manages. The provider manages the others. */
  readonly yours: number
}

const VIRTUAL: readonly CloudServiceLayer[] = ['app', 'guestOs', 'hypervisor', 'hardware']
const PLATFORM: readonly CloudServiceLayer[] = ['app', 'platform', 'guestOs', 'hypervisor', 'hardware']

/** The models from fully self-managed to fully managed by the provider, with the examples from the lecture slides. */
export const CLOUD_SERVICE_MODELS: readonly CloudServiceModel[] = [
  { name: 'Traditional', example: 'Your data center', layers: ['app', 'hostOs', 'hardware'], yours: 3 },
  { name: 'Virtualized', example: 'Your data center', layers: VIRTUAL, yours: 4 },
  { name: 'Infrastructure as a service', example: 'IaaS: Amazon EC2', layers: VIRTUAL, yours: 2 },
  { name: 'Platform as a service', example: 'PaaS: Google App Engine', layers: PLATFORM, yours: 1 },
  { name: 'Software as a service', example: 'SaaS: Gmail, Salesforce', layers: PLATFORM, yours: 0 },
]

/** Whether one machine runs several instances of this layer side by side. */
export const hasMultipleInstancesPerMachine = (layer: CloudServiceLayer): boolean =>
  layer === 'app' || layer === 'guestOs'

const formatLayers = (layers: readonly CloudServiceLayer[]): string =>
  layers.map((layer) => CLOUD_SERVICE_LAYER_LABELS[layer]).join(', ') || 'nothing'

export const formatUserManagedLayers = ({ layers, yours }: CloudServiceModel): string =>
  formatLayers(layers.slice(0, yours))
export const formatProviderManagedLayers = ({ layers, yours }: CloudServiceModel): string =>
  formatLayers(layers.slice(yours))
