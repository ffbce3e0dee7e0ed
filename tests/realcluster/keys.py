"""Tests a new pair of nodes that has its own administrator password and its own key pair."""
import socket
import ssl

from checks import TIME_LIMIT, expect, expect_eventually
from events import EventPair

TLS_PORTS = {9443: 'HTTPS', 7711: 'Thrift', 9711: 'the binary protocol'}


class SecuredPair(EventPair):
    STEPS = ('deploy_with_own_key', 'deploy_after_manual_edit', 'send_events', 'renew_certificate', 'reject_default_password')

    def deploy_with_own_key(self):
        self.certificate_file = self.folder / 'cluster-certificate.pem'
        self.deploy()
        expect('both servers run', list(self.servers()) == list(self.hosts), self.servers())

    def deploy_after_manual_edit(self):
        """After a manual edit, the deployment starts from the node's own files, and keeps its key."""
        before = self.servers()
        self.hosts['node1'].run(f'echo "<!-- edited -->" >>{self.hosts["node1"].installation_folder}/repository/conf/tomcat/catalina-server.xml')
        self.deploy()
        expect('no server restarted', self.servers() == before, (before, self.servers()))

    def send_events(self):
        self.install_orders()
        self.expect_secured_cluster('first')

    def renew_certificate(self):
        """Renews the certificate, while the publisher keeps its truststore with the previous certificate."""
        previous_certificate = self.presented_certificate(self.hosts['node1'].address, 9443)
        self.das_setup('keys', self.plan_file, '--renew')
        self.deploy()
        expect('the certificate is a new one', self.presented_certificate(self.hosts['node1'].address, 9443) != previous_certificate)
        self.expect_secured_cluster('renewed')

    def reject_default_password(self):
        secrets = self.folder / 'default.json'
        secrets.touch(0o600)
        secrets.write_text('{"admin.password": "admin"}')
        status = self.status('--event', '--yes', '--secrets', secrets)
        expect('the receivers reject admin/admin', status.failed_steps == {'sign-in'}, status)

    def expect_secured_cluster(self, batch):
        for protocol, port in ('thrift', 7611), ('binary', 9611):
            with self.publisher(protocol, f'tcp://{self.hosts["node1"].address}:{port}') as send:
                # A receiver drops events until its artifacts are active, so the publisher keeps sending.
                expect_eventually(f'a {protocol} publisher that trusts only the exported certificate delivers events',
                                  lambda: send(f'{batch}-{protocol}', 1) or self.stored_numbers(f'{batch}-{protocol}'))
        status = self.status('--event', '--yes')
        expect('the test event arrives', status.event_steps and not status.failed_steps, status)
        certificate = self.presented_certificate(self.hosts['node1'].address, 9443)
        for node, host in self.hosts.items():
            for port, purpose in TLS_PORTS.items():
                expect(f'{node} presents the cluster\'s certificate for {purpose}', self.presented_certificate(host.address, port) == certificate)

    def presented_certificate(self, address, port):
        """Returns the server's certificate in DER format. Fails unless it is valid for a client that trusts only the exported certificate."""
        context = ssl.create_default_context(cafile=self.certificate_file)
        with context.wrap_socket(socket.create_connection((address, port), TIME_LIMIT), server_hostname=address) as server:
            return server.getpeercert(binary_form=True)
