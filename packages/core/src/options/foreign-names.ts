/* The names of environment variables that other programs read, by meaning. */

type Names = readonly string[];

/** On or off. */
export const tlsSwitches: Names = [
  'REDIS_TLS_ENABLED',
  'REDIS_ENABLE_TLS',
  'REDIS_USE_TLS',
  'REDIS_SSL',
  'REDIS_USE_SSL',
];

/** These ask for TLS with any value that does not mean off. */
export const tlsModes: Names = [
  'REDIS_TLS_ENABLE',
  'REDIS_TLS_MODE',
  'REDIS_SSL_ENABLE',
  'REDIS_SSL_ENABLED',
  'REDIS_SSL_MODE',
  'REDIS_ENABLE_SSL',
];

export const tlsFiles: Readonly<Record<'ca' | 'cert' | 'key', Names>> = {
  ca: [
    'REDIS_TLS_CA',
    'REDIS_TLS_CA_FILE',
    'REDIS_TLS_CA_PATH',
    'REDIS_TLS_CA_CERT',
    'REDIS_TLS_CA_CERT_FILE',
    'REDIS_TLS_CA_CERT_PATH',
    'REDIS_TLS_CA_CERTS',
    'REDIS_TLS_CA_CERTS_FILE',
    'REDIS_TLS_CA_CERTS_PATH',
    'REDIS_SSL_CA',
    'REDIS_SSL_CA_FILE',
    'REDIS_SSL_CA_PATH',
    'REDIS_SSL_CA_CERT',
    'REDIS_SSL_CA_CERT_FILE',
    'REDIS_SSL_CA_CERT_PATH',
    'REDIS_SSL_CA_CERTS',
    'REDIS_SSL_CA_CERTS_FILE',
    'REDIS_SSL_CA_CERTS_PATH',
  ],
  cert: [
    'REDIS_TLS_CERT',
    'REDIS_TLS_CERT_FILE',
    'REDIS_TLS_CERT_PATH',
    'REDIS_SSL_CERT',
    'REDIS_SSL_CERT_FILE',
    'REDIS_SSL_CERT_PATH',
  ],
  key: [
    'REDIS_TLS_KEY',
    'REDIS_TLS_KEY_FILE',
    'REDIS_TLS_KEY_PATH',
    'REDIS_SSL_KEY',
    'REDIS_SSL_KEY_FILE',
    'REDIS_SSL_KEY_PATH',
  ],
};

/** If one of these is off, the other variables for TLS are not meant to apply. */
export const tlsOptOuts: Names = [...tlsSwitches, ...tlsModes, 'REDIS_TLS'];

/** On or off. */
export const sentinelTlsSwitches: Names = [
  'REDIS_SENTINEL_TLS_ENABLED',
  'REDIS_SENTINEL_ENABLE_TLS',
  'REDIS_SENTINEL_USE_TLS',
  'REDIS_SENTINEL_SSL',
  'REDIS_SENTINEL_USE_SSL',
];

/** On or off. */
export const sentinelSwitches: Names = [
  'REDIS_SENTINEL_ENABLED',
  'REDIS_ENABLE_SENTINEL',
  'REDIS_USE_SENTINEL',
];

/** These ask for Sentinel with any value that does not mean off. */
export const sentinelModes: Names = ['REDIS_SENTINEL', 'REDIS_SENTINEL_ENABLE', 'REDIS_SENTINEL_MODE'];

/** Not a prefix, because Kubernetes sets `REDIS_SENTINEL_SERVICE_HOST` and others for a Service named redis-sentinel. */
export const sentinelLocations: Names = [
  'REDIS_SENTINEL_ENDPOINT',
  'REDIS_SENTINEL_ENDPOINTS',
  'REDIS_SENTINEL_ADDR',
  'REDIS_SENTINEL_ADDRS',
  'REDIS_SENTINEL_ADDRESS',
  'REDIS_SENTINEL_ADDRESSES',
  'REDIS_SENTINEL_URI',
  'REDIS_SENTINEL_URIS',
  'REDIS_SENTINEL_URL',
  'REDIS_SENTINEL_URLS',
  'REDIS_SENTINEL_SERVERS',
  'REDIS_SENTINEL_HOST_PORT_PAIRS',
  'REDIS_SENTINEL_MASTER_SET',
  'REDIS_SENTINEL_SERVICE',
  'REDIS_SENTINEL_SERVICE_NAME',
];

const addressPart = '(HOSTS?|HOSTNAME|NODES?|IP|PORT|ADDR|ADDRESS|ENDPOINT|URI|URL)';

/** Such as `REDIS_SENTINEL_1`, `REDIS_SENTINEL1_HOST` and `REDIS_SENTINEL_HOST_1`. */
export const numberedSentinel: RegExp = new RegExp(
  `^REDIS_SENTINELS?(_${addressPart})?_?\\d+(_${addressPart})?$`,
);

export const passwordFiles: Readonly<Record<'node' | 'sentinel', Names>> = {
  node: ['REDIS_PASSWORD_FILE'],
  sentinel: ['REDIS_SENTINEL_PASSWORD_FILE'],
};

/** If one of these is off, the other variables for Sentinel are not meant to apply. */
export const sentinelOptOuts: Names = [
  ...sentinelSwitches,
  ...sentinelModes,
  'REDIS_MODE',
  'REDIS_SENTINELS',
  'REDIS_SENTINELS_ENABLE',
  'REDIS_SENTINELS_ENABLED',
  'REDIS_SENTINELS_MODE',
  'REDIS_USE_SENTINELS',
  'REDIS_USE_SENTINEL_MODE',
  'REDIS_ENABLE_SENTINELS',
  'REDIS_ENABLE_SENTINEL_MODE',
];
