# Three nodes in three regions on one machine, with the example. The service "example" prints the links.
name: bandera

x-container: &container
  image: ${BANDERA_IMAGE:-bandera}
  read_only: true
  cap_drop: [ALL]
  security_opt: [no-new-privileges:true]

x-client: &client
  BANDERA_ENDPOINTS: bandera-0:7001,bandera-1:7001,bandera-2:7001
  BANDERA_CA: /etc/bandera/tls/ca.pem
  BANDERA_CERTIFICATE: /etc/bandera/tls/operator-admin.pem
  BANDERA_KEY: /etc/bandera/tls/operator-admin-key.pem
  BANDERA_ENVIRONMENT: acme/production

x-node: &node
  <<: *container
  restart: unless-stopped
  depends_on:
    certificates: {condition: service_completed_successfully}
  environment:
    <<: *client
    BANDERA__CLUSTER: bandera
    BANDERA__DATA: /var/lib/bandera/data
    BANDERA__GROUP__COUNT: "3"
    BANDERA__GROUP__PEER: bandera-{ordinal}:7101
    BANDERA__GROUP__CLIENT: bandera-{ordinal}:7001
    BANDERA__GROUP__REGIONS: MX,CO,AR
    BANDERA__GROUP__REPLACE_LOST: "true"
    BANDERA__TLS__CA: /etc/bandera/tls/ca.pem
    BANDERA__TLS__CERTIFICATE: /etc/bandera/tls/node-1.pem
    BANDERA__TLS__KEY: /etc/bandera/tls/node-1-key.pem
    BANDERA__WEB__ADDRESS: 0.0.0.0:7201
    BANDERA__WEB__ALLOW_PLAINTEXT: "true"
    BANDERA__WEB__URL: http://localhost:721{ordinal}

x-script: &script
  <<: *container
  entrypoint: [sh, -ec]
  healthcheck: {disable: true}
  volumes: [tls:/etc/bandera/tls]
  working_dir: /etc/bandera/tls

services:
  certificates:
    <<: *script
    command:
      - |
        [ -e ca.pem ] || bandera certificates init --cluster bandera --directory . -o table
        [ -e node-1.pem ] || bandera certificates issue node 1 --days 3000 --directory . -o table
        [ -e operator-admin.pem ] || bandera certificates issue operator admin --days 3000 --directory . -o table

  bandera-0:
    <<: *node
    hostname: bandera-0
    ports: [127.0.0.1:7210:7201]
    volumes: [data-0:/var/lib/bandera, tls:/etc/bandera/tls:ro]

  bandera-1:
    <<: *node
    hostname: bandera-1
    ports: [127.0.0.1:7211:7201]
    volumes: [data-1:/var/lib/bandera, tls:/etc/bandera/tls:ro]

  bandera-2:
    <<: *node
    hostname: bandera-2
    ports: [127.0.0.1:7212:7201]
    volumes: [data-2:/var/lib/bandera, tls:/etc/bandera/tls:ro]

  example:
    <<: *script
    depends_on: [bandera-0, bandera-1, bandera-2]
    environment:
      <<: *client
      BANDERA_OUTPUT: table
      BANDERA_TIMEOUT: 60s
    command:
      - |
        bandera cluster init
        bandera example load --with-activity >/dev/null
        bandera example shop --token-file shop-token \
          --url http://localhost:7210 --url http://localhost:7211 --url http://localhost:7212
        bandera panel

volumes:
  tls:
  data-0:
  data-1:
  data-2:
